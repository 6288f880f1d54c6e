package io.ordeal.nemesis.member;

import java.util.Locale;

/** What a command does for the members of a cluster. */
public enum MemberCommand {
    /** Announces a new node before it starts. */
    ADD,
    /** Makes a new node a member once it runs. */
    JOIN,
    REMOVE,
    /** Prints a line for each member, with its id first. */
    LIST,
    /** Makes a node the leader. */
    TRANSFER;

    /** Returns its name in store files and messages. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
