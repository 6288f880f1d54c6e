package io.ordeal.lab.bugs;

import io.ordeal.server.format.FormatException;
import io.ordeal.server.keys.Command;
import io.ordeal.server.keys.CommandCodec;
import io.ordeal.server.node.Node;
import io.ordeal.server.raft.Entry;
import io.ordeal.server.raft.Input;
import io.ordeal.server.raft.Proposal;
import io.ordeal.server.raft.RaftState;
import io.ordeal.server.raft.RequestId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import net.bytebuddy.asm.Advice;

/** Remembers at which index of the log each leader has put the writes of its own clients. */
public final class ProposedIndex {

    private static final Map<Object, TreeMap<Long, RequestId>> BY_SERVER =
            Collections.synchronizedMap(new WeakHashMap<>());

    private ProposedIndex() {}

    private static Map<Long, RequestId> of(Object requests) {
        return BY_SERVER.computeIfAbsent(requests, _ -> new TreeMap<>());
    }

    /** Notes the proposals of a step that has just been made. */
    public static void note(Node node, Object runtime, Input input) {
        RaftState raft = node.raft();
        if (raft == null || !raft.isLeader() || !(input instanceof Input.Proposed proposed)) {
            return;
        }
        Map<Long, RequestId> own = of(ServerInternals.field(ServerInternals.field(runtime, "clients"), "requests"));
        long index = raft.log().lastIndex() - proposed.proposals().size();
        for (Proposal proposal : proposed.proposals()) {
            index++;
            if (raft.log().at(index).payload().equals(proposal)) {
                own.put(index, proposal.request());
            }
        }
    }

    /** Acknowledges the write that was once proposed at the index of an entry that is applied now. */
    public static void acknowledge(Object requests, Entry entry, Object outcome) {
        RequestId proposed = of(requests).remove(entry.index());
        Proposal proposal = entry.proposal().orElseThrow();
        if (proposed != null && !proposed.equals(proposal.request()) && isOfClient(proposal)) {
            ServerInternals.call(requests, "applied", proposed, outcome);
        }
    }

    private static boolean isOfClient(Proposal proposal) {
        try {
            return !(CommandCodec.decode(proposal.command()) instanceof Command.Expire);
        } catch (FormatException e) {
            return false;
        }
    }

    /** Drops the writes that are in the log from those that are to be proposed again. */
    public static void keepWaiting(Object requests, List<Long> toPropose) {
        Map<Long, RequestId> own = of(requests);
        toPropose.removeIf(number -> own.values().stream().anyMatch(request -> request.number() == number));
    }

    static final class Waiting {
        @Advice.OnMethodExit
        static void exit(@Advice.This Object requests, @Advice.FieldValue("toPropose") List<Long> toPropose) {
            ProposedIndex.keepWaiting(requests, toPropose);
        }
    }

    static final class Noted {
        @Advice.OnMethodExit
        static void exit(@Advice.This Node node, @Advice.Argument(0) Object runtime, @Advice.Argument(1) Input input) {
            ProposedIndex.note(node, runtime, input);
        }
    }

    static final class Acknowledged {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("requests") Object requests,
                @Advice.Argument(0) Entry entry,
                @Advice.Argument(1) Object outcome) {
            ProposedIndex.acknowledge(requests, entry, outcome);
        }
    }
}
