package io.ordeal.docker.system;

import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.topology.NodeName;
import io.ordeal.nemesis.topology.Roles;
import java.util.List;
import java.util.Optional;

/**
 * A system whose nodes have roles. Only the services of serving nodes need a client port and a readiness path.
 *
 * @param name of the file that describes it
 * @param subnet of the network, such as {@code 172.28.0.0/16}, if services have fixed addresses
 */
public record ServiceSystem(String name, List<Service> services, Roles roles, Optional<String> subnet)
        implements SystemUnderTest.OtherImage {

    /** Returns the service of a container, also of a node that has joined. */
    public Service serviceOf(NodeName container) {
        return services.stream()
                .filter(service -> service.containers().contains(container))
                .findFirst()
                .or(() -> roles.roleOf(container)
                        .map(role -> serviceOf(role.nodes().getFirst())))
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + container));
    }

    /** Returns the image of each service, in order. */
    @Override
    public List<ImageSource> images() {
        return services.stream()
                .map(service -> service.program().images().getLast())
                .toList();
    }

    @Override
    public Optional<String> refusal(Fault fault) {
        if (fault instanceof Fault.Upgrade) {
            return Optional.of("a cluster with roles has a single version");
        }
        List<Optional<String>> refusals = services.stream()
                .map(service -> service.program().refusal(fault))
                .toList();
        return refusals.contains(Optional.<String>empty()) ? Optional.empty() : refusals.getFirst();
    }

    private OtherImage serving() {
        return serviceOf(roles.serving().getFirst()).program();
    }

    @Override
    public int clientPort() {
        return serving().clientPort();
    }

    @Override
    public int peerPort() {
        return serving().peerPort();
    }

    @Override
    public List<String> arguments(Launch launch) {
        return serviceOf(launch.self().name()).program().arguments(launch);
    }

    @Override
    public String readinessPath() {
        return serving().readinessPath();
    }
}
