package io.ordeal.junit.published;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.junit.Ordeal;
import io.ordeal.junit.Run;
import io.ordeal.junit.stores.DebianImage;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.testcontainers.containers.GenericContainer;

@PublishedBug(
        system = "RabbitMQ 3.10.8",
        published = "A mirrored queue loses acknowledged messages when a partition ends.",
        source = "Jepsen, 2014",
        link = "https://aphyr.com/posts/315-jepsen-rabbitmq",
        fault = "partition",
        anomaly = "found the queue empty",
        valid = "a quorum queue")
class RabbitMirroredQueue {
    @RegisterExtension
    static final Ordeal RABBIT = Ordeal.nodes(
            3,
            (name, others) -> new GenericContainer<>(DebianImage.of("rabbitmq"))
                    .withExposedPorts(5672)
                    .withCommand("start-rabbitmq", name, "n1")
                    .withStartupTimeout(Duration.ofMinutes(5)));

    @Test
    void isFound() {
        assertThat(run("classic")).isValid();
    }

    @Test
    void staysValid() {
        assertThat(run("quorum")).isValid();
    }

    static Run run(String type) {
        return RABBIT.queues(node -> RabbitQueues.connect(node.getHost(), node.getFirstMappedPort(), type))
                .put(RabbitQueues::publish)
                .take(RabbitQueues::get)
                .schedule("1s partition n1 | n2 n3; 16s heal")
                .run(Duration.ofSeconds(20));
    }
}
