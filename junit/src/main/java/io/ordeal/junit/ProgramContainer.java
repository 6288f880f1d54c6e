package io.ordeal.junit;

import io.ordeal.jvm.machine.ProgramSimulation;
import java.util.List;
import org.testcontainers.containers.GenericContainer;

/** A node of a simulation, which clients find as they find a container: the same test runs on both. */
final class ProgramContainer extends GenericContainer<ProgramContainer> {

    private final String name;
    private final List<Integer> ports;

    ProgramContainer(String name, List<Integer> ports) {
        super("simulated");
        this.name = name;
        this.ports = ports;
    }

    @Override
    public String getHost() {
        return name;
    }

    @Override
    public List<String> getNetworkAliases() {
        return List.of(name);
    }

    @Override
    public Integer getMappedPort(int port) {
        return port;
    }

    @Override
    public Integer getFirstMappedPort() {
        if (ports.isEmpty()) {
            throw new IllegalStateException("the program of " + name + " names no port; add .port(8080), say");
        }
        return ports.getFirst();
    }

    @Override
    public List<Integer> getExposedPorts() {
        return ports;
    }

    @Override
    public boolean isRunning() {
        return true;
    }

    @Override
    public String getLogs() {
        return ProgramSimulation.current().output(name);
    }
}
