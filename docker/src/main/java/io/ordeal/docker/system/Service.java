package io.ordeal.docker.system;

import io.ordeal.nemesis.topology.NodeName;
import java.util.List;

/**
 * Containers that run the same program with the same settings.
 *
 * @param containers their names; those that have no role run once, to set the cluster up
 * @param program has one image. Its {@link Launch} lists the nodes of all services
 * @param restarts whether a supervisor would start a container again that fails
 */
public record Service(
        String name,
        List<NodeName> containers,
        SystemUnderTest.OtherImage program,
        ContainerSettings settings,
        List<StartDependency> dependencies,
        boolean restarts) {

    /** A service with the settings of its image, which waits for no other. */
    public Service(String name, List<NodeName> containers, SystemUnderTest.OtherImage program) {
        this(name, containers, program, ContainerSettings.DEFAULT, List.of(), false);
    }

    /** Returns whether its command may end at once while other services are down, without being broken. */
    public boolean mayNeedOthers() {
        return restarts || !dependencies.isEmpty();
    }
}
