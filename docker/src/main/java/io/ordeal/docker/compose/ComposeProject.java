package io.ordeal.docker.compose;

import java.util.List;
import java.util.Optional;

/**
 * What a Compose file describes. Dependencies name only services of the project, and form no cycle.
 *
 * @param services those that {@code docker compose up} would start, in the order of the file
 * @param subnet of the network in which services have fixed addresses; empty if none has one
 */
public record ComposeProject(List<ComposeService> services, Optional<String> subnet) {}
