package io.ordeal.harness.sim;

import io.ordeal.nemesis.cluster.Wire;
import io.ordeal.server.api.Reply;
import io.ordeal.server.api.Request;
import io.ordeal.server.api.Response;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.function.Consumer;

/** A call whose client reads some lines of a body that does not end, then closes the connection. */
final class SimStream {

    private final SimNode node;
    private final long process;
    private final Consumer<Runnable> later;
    private final Consumer<Wire.Reply> answer;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private Optional<Reply.Head> head = Optional.empty();
    private long left;
    private boolean over;

    private SimStream(SimNode node, int lines, Consumer<Runnable> later, Consumer<Wire.Reply> answer) {
        this.node = node;
        this.process = node.starts();
        this.later = later;
        this.left = lines;
        this.answer = answer;
    }

    /**
     * Sends the request. Returns an action that cancels it.
     *
     * @param later runs what the node learns from the client, after some time
     * @param answer gets no reply if the process ends
     */
    static Runnable open(
            SimNode node, Request request, int lines, Consumer<Runnable> later, Consumer<Wire.Reply> answer) {
        if (!node.isUp()) {
            answer.accept(new Wire.Reply.Refused("connection refused: " + node.name() + " is down"));
            return () -> {};
        }
        var stream = new SimStream(node, lines, later, answer);
        stream.onProcess(() -> node.run(server -> node.handle(server, request, stream::receive)));
        return () -> stream.onProcess(() -> node.run(_ -> stream.close()));
    }

    /** Runs an event unless the process that got the request has ended. */
    private void onProcess(Runnable event) {
        if (node.isUp() && node.starts() == process) {
            event.run();
        }
    }

    private void receive(Reply reply) {
        switch (reply) {
            case Reply.Whole(Response response) -> answer(response);
            case Reply.Head begun -> head = Optional.of(begun);
            case Reply.Part(byte[] bytes) -> take(bytes);
            case Reply.End() -> answer(head.orElseThrow().response());
        }
    }

    /** The node learns after a while that the client has taken a part. */
    private void take(byte[] bytes) {
        if (over) {
            return;
        }
        body.writeBytes(bytes);
        for (byte each : bytes) {
            left -= each == '\n' ? 1 : 0;
        }
        if (left <= 0) {
            answer(head.orElseThrow().response());
            later.accept(() -> onProcess(() -> node.run(_ -> close())));
        } else {
            later.accept(() ->
                    onProcess(() -> node.run(_ -> head.orElseThrow().listener().partSent())));
        }
    }

    private void answer(Response begun) {
        if (over) {
            return;
        }
        over = true;
        answer.accept(SimCall.reply(begun, body.size() == 0 ? begun.body() : body.toByteArray()));
    }

    private void close() {
        over = true;
        head.ifPresent(begun -> begun.listener().clientGone());
    }
}
