package io.ordeal.junit.published;

import static com.rabbitmq.client.MessageProperties.PERSISTENT_BASIC;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Durable queues of RabbitMQ, with persistent messages that are confirmed to their publisher.
 *
 * @param type {@code classic} or {@code quorum}
 */
record RabbitQueues(Connection connection, String type) implements AutoCloseable {

    static RabbitQueues connect(String host, int port, String type) throws IOException, TimeoutException {
        return new RabbitQueues(new ConnectionFactory().newConnection(List.of(new Address(host, port))), type);
    }

    void publish(String queue, String element) throws IOException, InterruptedException, TimeoutException {
        try (var channel = open(queue)) {
            channel.basicPublish("", queue, PERSISTENT_BASIC, element.getBytes(UTF_8));
            channel.waitForConfirmsOrDie();
        }
    }

    @Nullable
    String get(String queue) throws IOException, TimeoutException {
        try (var channel = open(queue)) {
            GetResponse message = channel.basicGet(queue, true);
            return message == null ? null : new String(message.getBody(), UTF_8);
        }
    }

    private Channel open(String queue) throws IOException {
        Channel channel = connection.createChannel();
        channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", type));
        channel.confirmSelect();
        return channel;
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
