package io.ordeal.junit.published;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;

/** A node between the clients and the broker of Kafka, since faults make only packets of nodes late. */
final class KafkaProxy {

    private KafkaProxy() {}

    @SuppressWarnings("AddressSelection") // A node has one address.
    public static void main(String... arguments) throws IOException {
        try (var server = new ServerSocket(9092)) {
            while (true) {
                Socket client = server.accept();
                Socket broker = new Socket("n1", 9092);
                Thread.ofVirtual().start(() -> copy(client, broker));
                Thread.ofVirtual().start(() -> copy(broker, client));
            }
        }
    }

    static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has gone.
        }
    }
}
