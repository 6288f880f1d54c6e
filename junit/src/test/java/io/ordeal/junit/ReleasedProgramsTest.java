package io.ordeal.junit;

import static io.ordeal.nemesis.schedule.FaultPackages.KILL;
import static io.ordeal.nemesis.schedule.FaultPackages.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.ordeal.histories.txn.ConsistencyModel;
import io.ordeal.jvm.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

/**
 * Programs as users wrote them against commit 0f30884e, with all that they can set. They still compile and run; {@link PublicApiTest} has the
 * signatures.
 */
class ReleasedProgramsTest {

    /** What needs no containers of a test that has everything. */
    @Test
    void junitTestSetsEverything() {
        Ordeal one = Ordeal.of(new GenericContainer<>("shop:1").withExposedPorts(8080));
        Ordeal three = Ordeal.nodes(
                3, (name, others) -> new GenericContainer<>("shop:1").withCommand(name, String.join(",", others)));
        Registers<ShopClient> registers = one.registers(node -> new ShopClient(node.getHost(), 8080))
                .write(ShopClient::put)
                .compareAndSet((client, key, expected, value) -> false)
                .failsWhen(IOException.class::isInstance)
                .under(PARTITION, KILL)
                .schedule("1s partition isolate-leader; 6s heal")
                .leader(node -> true)
                .servedBy(node -> "n1")
                .keys(1)
                .clients(2)
                .rate(10.5)
                .timeout(Duration.ofSeconds(1))
                .seed(7);
        assertThatIllegalStateException()
                .isThrownBy(() -> assertThat(registers.run()).isLinearizable())
                .withMessageContaining("call read and write before run");
        Transactions<List<String>> transactions = three.transactions(node -> List.<String>of())
                .failsWhen(IOException.class::isInstance)
                .under()
                .schedule("1s kill n1; 6s start")
                .leader(node -> true)
                .servedBy(node -> "n1")
                .keys(1)
                .clients(2)
                .rate(10.5)
                .timeout(Duration.ofSeconds(1))
                .seed(7)
                .time(Duration.ofSeconds(3));
        assertThatIllegalStateException()
                .isThrownBy(() -> assertThat(transactions).isSerializable())
                .withMessageContaining("call perform before the assertion");
        transactions.perform((client, txn) -> txn.run(key -> client, (key, element) -> client.add(element)));
        assertThat(ConsistencyModel.SNAPSHOT_ISOLATION).isNotNull();
        one.close();
        three.close();
    }

    @Test
    void programMatchesAPatternWithItsSixComponents() {
        Object program = Program.ofTest().main("shop.Server").jvmOptions("-ea").port(8080);
        assertThat(program instanceof Program(var _, String main, var _, var _, var _, var _) ? main : "")
                .isEqualTo("shop.Server");
    }
}
