package io.ordeal.harness.workload;

import io.ordeal.harness.workload.AlteredCluster.Alteration;
import io.ordeal.nemesis.cluster.Wire.Call;
import io.ordeal.nemesis.cluster.Wire.Reply;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * What a server may do wrong beyond its keys: with users, members, locks, expiry and watches.
 *
 * @param workload finds it
 * @param words what its finding contains
 */
record ServerDefect(String name, String workload, List<String> words, Alteration alteration) {

    private static final String WATCH_INDEX = "waitIndex=";

    static final List<ServerDefect> ALL = List.of(
            called("takes everyone for a guest", "auth", "forbidden request", ServerDefect::withoutCredentials),
            called("takes everyone for a guest", "accounts", "access", ServerDefect::withoutCredentials),
            replying("forgets members", "membership", "lost member", "DELETE", 404, ""),
            replying("gives all members one id", "membership", "reused id", "POST", 201, "{\"id\":\"a\"}"),
            called("creates a lock twice", "lock", "double grant", without("prevExist=false&ttl=[0-9]&")),
            called("lets any holder release a lock", "lock", "outdated release", without("\\?prevValue=.*")),
            called("removes keys early", "ttl", "early expiration, wrong TTL", withTtl("&ttl=1")),
            called("keeps keys", "ttl", "wrong TTL", withTtl("&ttl=9")),
            called("misses changes", "watch", "missed event", call -> watchingFrom(1, call)),
            called("repeats changes", "watch", "repeated event", call -> watchingFrom(-3, call)));

    /** It gets other calls than the client sends. */
    private static ServerDefect called(String name, String workload, String words, UnaryOperator<Call> calls) {
        return new ServerDefect(name, workload, List.of(words.split(", ")), new Alteration() {
            @Override
            public Call call(Call call) {
                return calls.apply(call);
            }
        });
    }

    /** It gives the same answer to all calls of a method. */
    private static ServerDefect replying(
            String name, String workload, String words, String method, int status, String body) {
        return new ServerDefect(name, workload, List.of(words), new Alteration() {
            @Override
            public Reply reply(Call call, Reply reply) {
                return call.method().equals(method) ? new Reply.Answered(status, new TreeMap<>(), body) : reply;
            }
        });
    }

    private static Call withoutCredentials(Call call) {
        return call.target().startsWith("/v2/keys") ? new Call(call.method(), call.target(), call.form()) : call;
    }

    private static UnaryOperator<Call> without(String condition) {
        return call -> new Call(
                call.method(),
                call.target().replaceFirst(condition, ""),
                call.form().replaceFirst(condition, ""));
    }

    private static UnaryOperator<Call> withTtl(String ttl) {
        return call -> new Call(call.method(), call.target(), call.form().replaceFirst("&ttl=.*", ttl));
    }

    private static Call watchingFrom(int shift, Call call) {
        String[] parts = call.target().split(WATCH_INDEX, 2);
        if (parts.length == 1) {
            return call;
        }
        String[] rest = parts[1].split("&", 2);
        long index = Math.max(1, Long.parseLong(rest[0]) + shift);
        return new Call("GET", parts[0] + WATCH_INDEX + index + (rest.length == 1 ? "" : "&" + rest[1]), "")
                .untilLine(call.lines());
    }

    @Override
    public String toString() {
        return workload + ": " + name;
    }
}
