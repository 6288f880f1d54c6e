package io.ordeal.junit.disks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;

/** A connection to a {@link StoreServer}. */
final class StoreClient implements AutoCloseable {

    /** The status, the length, an empty line and the body. */
    private static final int LINES = 4;

    private final Socket socket;
    private final BufferedReader in;

    StoreClient(String host, int port) throws IOException {
        socket = new Socket(host, port);
        socket.setTcpNoDelay(true);
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        try {
            call("GET /"); // Docker accepts connections for a container whose server is down.
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends a request such as {@code GET /FORCE/a}, and returns the body of the answer. */
    String call(String request) throws IOException {
        socket.getOutputStream().write((request + " HTTP/1.1\r\n\r\n").getBytes(US_ASCII));
        String line = "";
        for (int i = 0; i < LINES; i++) {
            line = in.readLine();
            if (line == null) {
                throw new EOFException();
            }
        }
        return line;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
