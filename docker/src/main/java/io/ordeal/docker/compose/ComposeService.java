package io.ordeal.docker.compose;

import io.ordeal.docker.system.ContainerSettings;
import io.ordeal.docker.system.ImageSource;
import io.ordeal.docker.system.StartDependency;
import java.util.List;
import java.util.SortedMap;

/**
 * A service of a Compose file.
 *
 * @param replicas at least 1
 * @param command the arguments for the image; none for its own
 * @param restarts whether it has a restart policy
 * @param ports the TCP ports in the container that {@code ports} and {@code expose} name
 */
public record ComposeService(
        String name,
        ImageSource image,
        int replicas,
        List<String> command,
        SortedMap<String, String> environment,
        ContainerSettings settings,
        List<StartDependency> dependencies,
        boolean restarts,
        List<Integer> ports) {}
