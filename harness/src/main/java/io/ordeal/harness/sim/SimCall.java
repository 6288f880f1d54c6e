package io.ordeal.harness.sim;

import io.ordeal.nemesis.cluster.Wire;
import io.ordeal.server.api.Reply;
import io.ordeal.server.api.Response;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** A client's call to a node. Collects a response that the node sends in parts. */
final class SimCall {

    private final Consumer<Wire.Reply> answer;
    private final Consumer<SimCall> over;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private Optional<Reply.Head> head = Optional.empty();
    private boolean begun;
    private boolean hungUp;

    /** @param over is called when the call has ended or was cancelled */
    SimCall(Consumer<Wire.Reply> answer, Consumer<SimCall> over) {
        this.answer = answer;
        this.over = over;
    }

    /** Whether the node has sent a response, or the beginning of one. */
    boolean hasBegun() {
        return begun;
    }

    void receive(Reply reply) {
        begun = true;
        switch (reply) {
            case Reply.Whole(Response response) -> answer(response);
            case Reply.Head first -> begin(first);
            case Reply.Part(byte[] bytes) -> {
                body.writeBytes(bytes);
                head.orElseThrow().listener().partSent();
            }
            case Reply.End() -> {
                Response first = head.orElseThrow().response();
                answer(new Response(first.status(), first.headers(), body.toByteArray()));
            }
        }
    }

    private void begin(Reply.Head first) {
        head = Optional.of(first);
        if (hungUp) {
            first.listener().clientGone();
        }
    }

    private void answer(Response response) {
        over.accept(this);
        answer.accept(reply(response, response.body()));
    }

    /** Returns what a client sees of a response. */
    static Wire.Reply reply(Response response, byte[] body) {
        var headers = new LinkedHashMap<String, String>();
        response.headers().forEach((name, value) -> headers.put(name.toLowerCase(Locale.ROOT), value));
        return new Wire.Reply.Answered(response.status(), headers, new String(body, StandardCharsets.UTF_8));
    }

    /** Cancels the call, because the client has closed its connection. */
    void hangUp() {
        hungUp = true;
        over.accept(this);
        head.ifPresent(first -> first.listener().clientGone());
    }

    /** Fails the call, because the process has ended. */
    void lose() {
        answer.accept(new Wire.Reply.Lost("connection reset"));
    }
}
