package io.ordeal.nemesis.fault;

/** What a kill does to the data that a node has written and not synced. */
public enum KillMode {
    /** Only the process ends. The operating system keeps all that it has written. */
    PROCESS,

    /** The power fails: what was not synced may be lost. As on ext4, any sync makes all earlier changes of names durable. */
    POWER_FAILURE,

    /** The power fails, and a change of a name is durable only after a sync of its folder. POSIX promises no more. */
    STRICT_NAMES;

    public boolean isPowerFailure() {
        return this != PROCESS;
    }
}
