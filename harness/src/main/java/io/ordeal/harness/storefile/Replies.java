package io.ordeal.harness.storefile;

import io.ordeal.nemesis.cluster.Timeline;
import io.ordeal.nemesis.cluster.Wire;
import io.ordeal.nemesis.cluster.Wire.Call;
import io.ordeal.nemesis.cluster.Wire.Reply;
import java.time.Duration;
import java.util.ArrayDeque;

/** Single requests before a run, and their replies as messages quote them. */
final class Replies {

    private static final int SHORT = 100;

    private Replies() {}

    /** Sends a call, runs the timeline until there is a reply or the time is over, and closes the wire. */
    static Reply await(Timeline timeline, Wire wire, Call call, Duration limit) {
        var replies = new ArrayDeque<Reply>();
        var late = new Reply.Lost("no answer within " + limit.toSeconds() + " s");
        Timeline.Cancellable timeout = timeline.schedule(limit, () -> replies.add(late));
        try (wire) {
            wire.send(call, replies::add);
            timeline.runUntil(() -> !replies.isEmpty());
        }
        timeout.cancel();
        return replies.getFirst();
    }

    static String text(Reply reply) {
        return switch (reply) {
            case Reply.Answered(int status, var _, String body) ->
                "HTTP %s %s".formatted(status, line(body, SHORT)).strip();
            case Reply.Refused(String why) -> "no answer (" + why + ")";
            case Reply.Lost(String why) -> "no answer (" + why + ")";
        };
    }

    /** Returns the start of a text as one line. */
    static String line(String text, int length) {
        String line = text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        return line.length() > length ? line.substring(0, length) + "…" : line;
    }
}
