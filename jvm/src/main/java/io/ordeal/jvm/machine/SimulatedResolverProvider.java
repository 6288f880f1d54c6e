package io.ordeal.jvm.machine;

import io.ordeal.jvm.net.VirtualNetwork;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/**
 * Resolves the names of simulated hosts, and no others, while a simulation runs. Every JVM that has this module on its class path asks it, so that it
 * leaves all names to the JDK otherwise.
 */
public final class SimulatedResolverProvider extends InetAddressResolverProvider {

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new Resolver(configuration.builtinResolver());
    }

    @Override
    public String name() {
        return "simulation";
    }

    private record Resolver(InetAddressResolver builtIn) implements InetAddressResolver {

        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            if (!ProgramSimulation.isRunning()) {
                return builtIn.lookupByName(host, policy);
            }
            VirtualNetwork network = ProgramSimulation.current().network();
            if (!network.knows(host)) {
                throw new UnknownHostException(host);
            }
            return Stream.of(network.address(host));
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            if (!ProgramSimulation.isRunning()) {
                return builtIn.lookupByAddress(address);
            }
            String name = ProgramSimulation.current().network().name(address);
            if (name == null) {
                throw new UnknownHostException("no simulated host has this address");
            }
            return name;
        }
    }
}
