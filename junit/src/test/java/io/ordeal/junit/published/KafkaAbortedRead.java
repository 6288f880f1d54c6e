package io.ordeal.junit.published;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.junit.Ordeal;
import io.ordeal.junit.Run;
import io.ordeal.jvm.Program;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@PublishedBug(
        system = "Kafka 3.9.1",
        published = "A commit or abort that arrives late ends the next transaction of its producer.",
        source = "Jepsen: Bufstream 0.1.0, 2024",
        link = "https://jepsen.io/analyses/bufstream-0.1.0",
        fault = "late packets",
        anomaly = {
            "in a transaction that it aborted",
            "no poll can return",
            "all of that transaction has taken effect",
            "must return it, too"
        },
        valid = "Kafka 4.1.0 with transaction.version=2",
        seeds = 16)
class KafkaAbortedRead {
    @RegisterExtension
    static final Ordeal WITH_BUG = brokerAndProxy("3.9.1");

    @RegisterExtension
    static final Ordeal WITHOUT_BUG = brokerAndProxy("4.1.0");

    static Ordeal brokerAndProxy(String version) {
        Program broker = Program.of("org.apache.kafka:kafka_2.13:" + version)
                .main("kafka.Kafka", "$data/server.properties")
                .file(Path.of("src/test/resources/published/kafka/server.properties"))
                .file("meta.properties", "version=1\ncluster.id=MkU3OEVBNTcwNTJENDM2Qg\nnode.id=1\n")
                .port(9092);
        Program proxy = Program.ofTest().main(KafkaProxy.class).port(9092);
        return Ordeal.processes(2, (name, others) -> name.equals("n1") ? broker : proxy);
    }

    @Test
    void isFound() {
        assertThat(run(WITH_BUG, 0)).isValid();
    }

    @Test
    void staysValid() {
        assertThat(run(WITHOUT_BUG, 2)).isValid();
    }

    static Run run(Ordeal kafka, int transactionVersion) {
        return kafka.logs(_ -> KafkaLogs.connect(transactionVersion))
                .append(KafkaLogs::append)
                .poll(KafkaLogs::poll)
                .transaction(KafkaLogs::transact)
                .clients(20)
                .timeout(Duration.ofSeconds(10))
                .schedule("2s impair n2 delay 20ms jitter 10ms; 2s impair n2 reordering 3% by 1s; 38s calm")
                .run(Duration.ofSeconds(40));
    }
}
