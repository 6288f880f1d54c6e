package io.ordeal.lab.bugs;

import static io.ordeal.lab.bugs.SeededBug.change;

import io.ordeal.lab.bugs.MethodAdvice.Skipped;
import io.ordeal.server.api.EtcdV2;
import io.ordeal.server.api.Intent;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.keys.Action;
import io.ordeal.server.keys.Applied;
import io.ordeal.server.keys.Change;
import io.ordeal.server.keys.Command;
import io.ordeal.server.keys.CommandCodec;
import io.ordeal.server.keys.Directory;
import io.ordeal.server.keys.ErrorCode;
import io.ordeal.server.keys.EventHistory;
import io.ordeal.server.keys.File;
import io.ordeal.server.keys.Found;
import io.ordeal.server.keys.Key;
import io.ordeal.server.keys.KeyError;
import io.ordeal.server.keys.KeyEvent;
import io.ordeal.server.keys.KeySpace;
import io.ordeal.server.keys.NodeView;
import io.ordeal.server.keys.Query;
import io.ordeal.server.keys.WatchScope;
import io.ordeal.server.raft.Entry;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.bytebuddy.asm.Advice;

/** Bugs of keys and watches, from reports of other projects. */
@SuppressWarnings("UnusedVariable") // What advice assigns to its parameters, the instrumented method reads.
final class ReportedKeyBugs {

    private static final SeededBug.Change ENCODED_ANEW = change("node.Watchers", "encode", EncodedAnew.class);

    static final List<SeededBug> ALL = List.of(
            new SeededBug(
                    "expired-key-not-creatable",
                    "Refuses to create a key that has expired, as if it still existed.",
                    "nats-server#6712",
                    "lock that no client can take after its holder has died",
                    change("node.StateMachine", "apply(Command)", HistoryNoted.class),
                    change("keys.KeySpace", "apply", RefusesExpired.class)),
            new SeededBug(
                    "empty-deletion-fatal",
                    "Every node stops when an empty directory is deleted recursively, and again each time it starts.",
                    "ClickHouse#119847",
                    "cluster that is down for ever",
                    change("keys.KeySpace", "delete", FailsWithoutChildren.class)),
            new SeededBug(
                    "failed-swap-watched",
                    "Sends watches an event for a compare-and-swap whose condition did not hold.",
                    "ClickHouse#79247",
                    "event of a write that never happened",
                    change("node.ClientRequestHandler", "applied", RefusedSwapSent.class),
                    ENCODED_ANEW),
            new SeededBug(
                    "recursive-event-misnamed",
                    "Events of a recursive watch have the watched key, and not the one that has changed.",
                    "ClickHouse#121333",
                    "event of another key",
                    change("node.Watcher", "take", NamedAfterWatch.class),
                    ENCODED_ANEW),
            new SeededBug(
                    "hidden-keys-in-history",
                    "A recursive watch that begins in the past receives events of hidden keys.",
                    "etcd#1677",
                    "event of a hidden key",
                    change("keys.WatchScope", "matches", EverythingBelow.class)),
            new SeededBug(
                    "directory-deletion-not-watched",
                    "Does not tell watches of keys that these were deleted with their directory.",
                    "rabbitmq-server#17255",
                    "watch that misses events",
                    change("node.Watchers", "addBelow", Skipped.class)));

    private ReportedKeyBugs() {}

    /** Notes the latest events of the server whose code runs in this thread. */
    public static final class HistoryNoted {
        public static final ThreadLocal<EventHistory> HISTORY = ThreadLocal.withInitial(EventHistory::empty);

        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("history") EventHistory history) {
            HISTORY.set(history);
        }

        /** Returns whether the latest event of the key is that it has expired. */
        public static boolean hasExpired(Key key) {
            EventHistory history = HISTORY.get();
            var scope = new WatchScope(key, false);
            Optional<KeyEvent> latest = Optional.empty();
            Optional<KeyEvent> next = history.next(scope, history.oldest());
            while (next.isPresent()) {
                latest = next;
                next = history.next(scope, next.get().index() + 1);
            }
            return latest.filter(event -> event.action() == Action.EXPIRE).isPresent();
        }
    }

    static final class RefusesExpired {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(0) Command command) {
            return command instanceof Command.Create && HistoryNoted.hasExpired(command.key());
        }

        @Advice.OnMethodExit
        static void exit(
                @Advice.Enter boolean refused,
                @Advice.This KeySpace keys,
                @Advice.Argument(0) Command command,
                @Advice.Return(readOnly = false) Applied applied) {
            if (refused) {
                var error = new KeyError(ErrorCode.KEY_EXISTS, command.key().path(), keys.index());
                applied = new Applied(keys, error, List.of());
            }
        }
    }

    static final class FailsWithoutChildren {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.This KeySpace keys, @Advice.Argument(0) Key key, @Advice.Argument(1) Command.Extent extent) {
            if (extent == Command.Extent.SUBTREE
                    && !key.isRoot()
                    && keys.read(new Query(key, false)) instanceof Found found
                    && found.node() instanceof Directory directory
                    && directory.isEmpty()) {
                throw new IllegalStateException("nothing to delete in " + key);
            }
        }
    }

    public static final class RefusedSwapSent {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("watchers") Object watchers,
                @Advice.Argument(0) Entry entry,
                @Advice.Argument(1) Object outcome) {
            sendIfRefused(watchers, entry, outcome);
        }

        /** Sends an event to watches if the outcome of an entry is that the condition of a compare-and-swap did not hold. */
        public static void sendIfRefused(Object watchers, Entry entry, Object outcome) {
            if (outcome.getClass().getSimpleName().equals("KeyOutcome")
                    && ServerInternals.field(outcome, "applied") instanceof Applied applied
                    && applied.result() instanceof KeyError error
                    && error.code() == ErrorCode.COMPARE_FAILED
                    && command(entry) instanceof Command.CompareAndSwap swap) {
                send(watchers, swap, applied.next());
            }
        }

        private static Command command(Entry entry) {
            try {
                return CommandCodec.decode(entry.proposal().orElseThrow().command());
            } catch (FormatException e) {
                throw new IllegalStateException(e);
            }
        }

        private static void send(Object watchers, Command.CompareAndSwap swap, KeySpace keys) {
            if (keys.read(new Query(swap.key(), false)) instanceof Found found && found.node() instanceof File file) {
                var before =
                        new NodeView(Optional.of(file.value()), false, file.modified(), file.created(), file.expires());
                var after = new NodeView(
                        Optional.of(swap.value()), false, keys.index() + 1, file.created(), swap.expires());
                var event = new KeyEvent(Action.COMPARE_AND_SWAP, swap.key(), after, Optional.of(before));
                ServerInternals.call(watchers, "changed", new Change(event, keys));
            }
        }
    }

    /** The server encodes an event once for all watches, which here may get different ones of the same index. */
    static final class EncodedAnew {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static byte[] enter(
                @Advice.FieldValue("api") EtcdV2 api,
                @Advice.FieldValue("clock") Object clock,
                @Advice.Argument(0) KeyEvent event) {
            return api.eventBody(event, (long) Objects.requireNonNull(ServerInternals.call(clock, "millis")));
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Enter byte[] encoded, @Advice.Return(readOnly = false) byte[] body) {
            body = encoded;
        }
    }

    static final class NamedAfterWatch {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.FieldValue("watch") Intent.Watch watch,
                @Advice.Argument(value = 0, readOnly = false) KeyEvent event) {
            Key watched = watch.scope().key();
            if (watch.scope().recursive() && event.key().isBelow(watched)) {
                event = new KeyEvent(event.action(), watched, event.node(), event.previous());
            }
        }
    }

    static final class EverythingBelow {
        @Advice.OnMethodExit
        static void exit(
                @Advice.This WatchScope scope,
                @Advice.Argument(0) KeyEvent event,
                @Advice.Return(readOnly = false) boolean matches) {
            matches = matches || (scope.recursive() && event.key().isBelow(scope.key()));
        }
    }
}
