package io.ordeal.junit.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.junit.Ordeal;
import io.ordeal.junit.Run;
import io.ordeal.jvm.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A simulated program that throws at each start but the first. */
class EndingNodeTest {

    @RegisterExtension
    static final Ordeal STORE = Ordeal.processes(
            1, (_, _) -> Program.ofTest().main(Server.class, Program.DATA).port(TextServer.PORT));

    /** Does not expect the lock file of an earlier process. It also probes for a command, and does without it. */
    public static final class Server {

        private Server() {}

        public static void main(String[] arguments) throws IOException {
            try {
                new ProcessBuilder("true").start();
            } catch (IOException e) {
                System.out.println("no commands");
            }
            Files.createFile(Path.of(arguments[0], "lock"));
            TextServer.main(arguments);
        }
    }

    @Test
    void isReportedWithTheKillAndItsException() {
        Run run = STORE.registers(node -> new TextClient(node, TextClient.Flaw.NONE))
                .read((client, key) -> client.get(key).isEmpty() ? null : client.get(key))
                .write((client, key, value) -> client.update(key, _ -> value))
                .clients(2)
                .rate(30)
                .schedule("2s kill n1; 3s start")
                .run(Duration.ofSeconds(4));

        assertThatThrownBy(() -> assertThat(run).isLinearizable())
                .hasMessageContaining("n1 has exited on every start since the kill at 2.")
                .hasMessageContaining("Its exit code is 1")
                .hasMessageContaining("FileAlreadyExistsException")
                .hasMessageContaining("refused: other processes cannot be simulated: true, tried by n1 in ");
        assertThat(run.verdict()).hasToString("INVALID");
        assertThat(run.folder().resolve("history.jsonl"))
                .content()
                .contains("ended with exit code 1 before it accepted a client")
                .doesNotContain("runs, but");
    }
}
