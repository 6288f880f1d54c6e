package io.ordeal.junit.stores;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;

/** A gateway without state. It passes each connection on to the {@link TextServer} whose host is its argument. */
public final class Relay {

    static final int PORT = 7001;

    private Relay() {}

    public static void main(String[] arguments) throws IOException {
        try (var server = new ServerSocket(PORT)) {
            while (true) {
                Socket client = server.accept();
                new Thread(() -> serve(client, arguments[0])).start();
            }
        }
    }

    private static void serve(Socket client, String host) {
        try (client;
                var store = new Socket(host, TextServer.PORT)) {
            new Thread(() -> copy(store, client)).start();
            copy(client, store);
        } catch (IOException e) {
            // The store cannot be reached, which the client notices.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has gone.
        }
    }
}
