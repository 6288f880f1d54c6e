package io.ordeal.server.node;

import io.ordeal.server.api.Reply;
import io.ordeal.server.api.Request;
import java.util.function.Consumer;

/** Takes the requests of a node's clients, on the node's loop. */
public interface ClientRequests {

    /** Handles a request; {@code answer} receives one reply, unless the node stops first. */
    void handle(Request request, Consumer<Reply> answer);

    /** Ends a turn of the loop: passes all requests of the turn to Raft in one batch. */
    default void flush() {}
}
