package io.ordeal.junit.published;

import io.ordeal.junit.Logs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The producers and the consumer of one client of Kafka. */
final class KafkaLogs implements AutoCloseable {
    final KafkaProducer<String, String> single = producer(Map.of());
    final KafkaProducer<String, String> transactional =
            producer(Map.of("transactional.id", UUID.randomUUID().toString(), "transaction.timeout.ms", "8000"));
    final KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
            Map.of("bootstrap.servers", "n2:9092", "isolation.level", "read_committed"),
            new StringDeserializer(),
            new StringDeserializer());
    KafkaProducer<String, String> current = single;

    private KafkaLogs() {
        transactional.initTransactions();
    }

    /** A new cluster has the version of its release; one without a formatted folder, the first. */
    static KafkaLogs connect(int transactionVersion) throws Exception {
        if (transactionVersion > 0) {
            var update = new FeatureUpdate((short) transactionVersion, FeatureUpdate.UpgradeType.UPGRADE);
            try (var admin = Admin.create(Map.of("bootstrap.servers", "n2:9092"))) {
                admin.updateFeatures(Map.of("transaction.version", update), new UpdateFeaturesOptions())
                        .all()
                        .get();
            }
        }
        return new KafkaLogs();
    }

    static KafkaProducer<String, String> producer(Map<String, String> more) {
        var config = new Properties();
        config.putAll(
                Map.of("bootstrap.servers", "n2:9092", "request.timeout.ms", "300", "delivery.timeout.ms", "4000"));
        config.putAll(more);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    long append(String log, String element) throws Exception {
        return current.send(new ProducerRecord<>(log, element)).get().offset();
    }

    void transact(Logs.Steps steps) throws Exception {
        transactional.beginTransaction();
        current = transactional;
        if (steps.run()) {
            transactional.commitTransaction();
        } else {
            transactional.abortTransaction();
        }
        current = single;
    }

    List<Logs.Entry> poll(String log, long offset) {
        var partition = new TopicPartition(log, 0);
        consumer.assign(List.of(partition));
        consumer.seek(partition, offset);
        return StreamSupport.stream(consumer.poll(Duration.ofMillis(100)).spliterator(), false)
                .map(entry -> new Logs.Entry(entry.offset(), entry.value()))
                .toList();
    }

    @Override
    public void close() {
        single.close(Duration.ZERO);
        transactional.close(Duration.ZERO);
        consumer.close();
    }
}
