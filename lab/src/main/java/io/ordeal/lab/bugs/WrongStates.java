package io.ordeal.lab.bugs;

import io.ordeal.server.raft.ConfigurationHistory;
import io.ordeal.server.raft.HardState;
import io.ordeal.server.raft.RaftState;
import io.ordeal.server.raft.Role;
import io.ordeal.server.raft.Snapshots;

/** States of Raft in which one part is not what the server has made it. */
public final class WrongStates {

    private WrongStates() {}

    /** @param part a {@link HardState}, {@link Snapshots}, a {@link ConfigurationHistory}, a {@link Role} or the commit index */
    public static RaftState with(RaftState state, Object part) {
        return new RaftState(
                state.settings(),
                part instanceof HardState hard ? hard : state.hardState(),
                state.log(),
                part instanceof Snapshots snapshots ? snapshots : state.snapshots(),
                part instanceof ConfigurationHistory known ? known : state.configurations(),
                state.durableIndex(),
                part instanceof Long index ? index : state.commitIndex(),
                part instanceof Role role ? role : state.role());
    }
}
