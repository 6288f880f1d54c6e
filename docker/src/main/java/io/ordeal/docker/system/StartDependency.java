package io.ordeal.docker.system;

/** What a service waits for before it starts, as {@code depends_on} says in a Compose file. */
public record StartDependency(String service, Condition condition) {

    /** The state that all containers of the other service must have reached. */
    public enum Condition {
        STARTED,
        HEALTHY,
        /** They have ended with exit code 0. */
        COMPLETED
    }
}
