package io.ordeal.junit.speed;

import io.ordeal.junit.Ordeal;
import io.ordeal.jvm.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes of Kafka with KRaft. A set is a topic with one partition. */
class KafkaSeries {

    /**
     * With the default timeouts, a failover takes longer than a fault lasts. The cleaner's default buffer of 128 MiB
     * would exhaust the heap of a baseline that keeps killed processes.
     */
    private static final String CONFIG = """
            process.roles=broker,controller
            node.id=$id
            controller.quorum.voters=1@n1:9093,2@n2:9093,3@n3:9093
            listeners=PLAINTEXT://:9092,CONTROLLER://:9093
            advertised.listeners=PLAINTEXT://$host:9092
            controller.listener.names=CONTROLLER
            log.dirs=$data
            default.replication.factor=3
            min.insync.replicas=2
            log.cleaner.dedupe.buffer.size=2097152
            broker.heartbeat.interval.ms=300
            broker.session.timeout.ms=1500
            controller.quorum.fetch.timeout.ms=1000
            controller.quorum.election.timeout.ms=500
            """;

    @RegisterExtension
    static final Ordeal KAFKA = Ordeal.processes(
            3,
            (name, _) -> Program.of("org.apache.kafka:kafka_2.13:4.2.0")
                    .main("kafka.Kafka", "$data/server.properties")
                    .file(
                            "server.properties",
                            CONFIG.replace("$id", name.substring(1)).replace("$host", name))
                    .file(
                            "meta.properties",
                            "version=1\ncluster.id=MkU3OEVBNTcwNTJENDM2Qg\nnode.id=" + name.substring(1))
                    .port(9092));

    @Test
    void sets() throws IOException {
        MeasuredSeries.run(
                KAFKA.sets(node -> new Topics(node.getHost())).add(Topics::add).read(Topics::read));
    }

    private static final class Topics implements AutoCloseable {
        private final KafkaProducer<String, String> producer;
        private final KafkaConsumer<String, String> consumer;

        Topics(String host) {
            Map<String, Object> config = Map.of("bootstrap.servers", host + ":9092");
            producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
            consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        }

        void add(String set, String element) throws Exception {
            producer.send(new ProducerRecord<>(set, element)).get();
        }

        List<String> read(String set) {
            var partition = new TopicPartition(set, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long end =
                    consumer.endOffsets(List.of(partition)).values().iterator().next();
            var elements = new ArrayList<String>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(entry -> elements.add(entry.value()));
            }
            return elements;
        }

        @Override
        public void close() {
            producer.close(Duration.ZERO);
            consumer.close();
        }
    }
}
