package io.ordeal.lab.bugs;

import static io.ordeal.lab.bugs.SeededBug.change;

import io.ordeal.server.keys.Command;
import io.ordeal.server.keys.Found;
import io.ordeal.server.keys.KeySpace;
import io.ordeal.server.keys.Query;
import io.ordeal.server.ports.Clock;
import java.util.List;
import net.bytebuddy.asm.Advice;

/** Bugs of keys with a TTL, and so of locks that are such keys. */
@SuppressWarnings("UnusedVariable") // What advice assigns to its parameters, the instrumented method reads.
final class TtlBugs {

    static final List<SeededBug> ALL = List.of(
            new SeededBug(
                    "expires-by-own-clock",
                    "Each node removes expired keys by its own wall clock when it applies the leader's entry.",
                    "openziti#4088",
                    "replicas diverge",
                    change("node.Node", "step", ServerClock.Entered.class),
                    change("keys.KeySpace", "expire", ByOwnClock.class)),
            new SeededBug(
                    "ttl-by-wall-clock",
                    "Measures TTLs by the wall clock, which may jump.",
                    "etcd#11456",
                    "lock granted while its holder still believes in its lease",
                    change("node.ExpiryClock", "millis", WallClock.class)),
            new SeededBug(
                    "expires-early",
                    "Removes keys with a TTL a second too early.",
                    "etcd#11456",
                    "lock granted while its holder still believes in its lease",
                    change("node.Node", "expire", SecondAhead.class)),
            new SeededBug(
                    "expires-late",
                    "Removes keys with a TTL five seconds too late.",
                    "etcd v2 API: TTL",
                    "key that expires too late",
                    change("node.Node", "expire", FiveSecondsBehind.class)),
            new SeededBug(
                    "clock-never-set",
                    "A node that was started with its clock behind does not learn the leader's time.",
                    "docs/server/README.md: TTLs",
                    "key that expires early, long after the last fault",
                    change("node.ExpiryClock", "isPast", NeverPast.class)),
            new SeededBug(
                    "refresh-ignored",
                    "Refreshing the TTL of a key succeeds, but the key expires when it would have expired before.",
                    "etcd v2 API: refresh",
                    "lock granted while its holder still believes in its lease",
                    change("keys.KeySpace", "apply", RefreshIgnored.class)));

    private TtlBugs() {}

    static final class ByOwnClock {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long now) {
            now = ServerClock.wallMillis();
        }
    }

    static final class WallClock {
        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue("clock") Clock clock, @Advice.Return(readOnly = false) long millis) {
            millis = clock.wallMillis();
        }
    }

    static final class SecondAhead {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long moment) {
            moment = moment + 1000;
        }
    }

    static final class FiveSecondsBehind {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long moment) {
            moment = moment - 5000;
        }
    }

    static final class NeverPast {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long time) {
            time = 0;
        }
    }

    static final class RefreshIgnored {
        @Advice.OnMethodEnter
        static void enter(@Advice.This KeySpace keys, @Advice.Argument(value = 0, readOnly = false) Command command) {
            if (command instanceof Command.Refresh refresh
                    && keys.read(new Query(refresh.key(), false)) instanceof Found found) {
                command = new Command.Refresh(
                        refresh.key(),
                        refresh.action(),
                        refresh.condition(),
                        found.node().expires());
            }
        }
    }
}
