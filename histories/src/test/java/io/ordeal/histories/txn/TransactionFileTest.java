package io.ordeal.histories.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.histories.audit.Auditing;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.format.HistoryReader;
import io.ordeal.histories.format.Truncation;
import io.ordeal.histories.model.MisfitException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files in Jepsen's usual form are read in a faster way, with the same result. */
class TransactionFileTest {

    private static final int HISTORIES = 20 * Integer.getInteger("ordeal.scale", 1);
    private static final int PROCESSES = 4;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(DataType.class)
    void findsTheSameAsTheGeneralReader(DataType type) throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            Path file = folder.resolve(seed + ".edn");
            Files.write(file, new Clients(type, new SplittableRandom(seed)).lines(seed));
            var fast = new TransactionAudit(type, ConsistencyModel.STRICT_SERIALIZABLE);
            if (fast.read(file, 2)) {
                assertThat(text(fast.finding())).as("seed %d", seed).isEqualTo(text(general(file, type)));
            } else {
                assertThat(text(general(file, type))).as("seed %d", seed).contains("incompatible-order");
            }
        }
    }

    private static Finding general(Path file, DataType type) throws IOException {
        var auditing = new Auditing(new TransactionAudit(type, ConsistencyModel.STRICT_SERIALIZABLE));
        try (HistoryReader reader = HistoryReader.open(file, Truncation.REFUSED)) {
            reader.forEach(auditing::accept);
        }
        return auditing.finding();
    }

    private static String text(Finding finding) {
        return finding.words() + "\n" + ((TransactionEvidence) finding.evidence()).counts();
    }

    /** Clients of a store that now and then returns what was there before. */
    private static final class Clients {

        private final DataType type;
        private final SplittableRandom random;
        private final TreeMap<Integer, List<Integer>> store = new TreeMap<>();
        private final List<String> lines = new ArrayList<>();
        private int next;

        Clients(DataType type, SplittableRandom random) {
            this.type = type;
            this.random = random;
        }

        List<String> lines(int count) {
            var pending = new ArrayList<List<int[]>>();
            for (int process = 0; process < PROCESSES; process++) {
                pending.add(List.of());
            }
            for (int i = 0; i < count; i++) {
                int process = random.nextInt(PROCESSES);
                if (pending.get(process).isEmpty()) {
                    pending.set(process, steps());
                    add("invoke", process, pending.get(process), false);
                } else {
                    String outcome = random.nextInt(10) == 0 ? "fail" : "ok";
                    add(outcome, process, pending.get(process), outcome.equals("ok") || random.nextBoolean());
                    pending.set(process, List.of());
                }
                if (random.nextInt(20) == 0) {
                    lines.add("{:type :info, :f :start, :process :nemesis, :time %d, :value {\"n1\" #{\"n2\"}}}"
                            .formatted(lines.size()));
                }
            }
            return lines;
        }

        /** A key each, and a value for a write. */
        private List<int[]> steps() {
            return random.ints(random.nextInt(1, 4), 0, 3)
                    .mapToObj(key -> new int[] {key, random.nextBoolean() ? ++next : 0})
                    .toList();
        }

        private void add(String outcome, int process, List<int[]> steps, boolean performed) {
            var text = new StringBuilder();
            for (int[] step : steps) {
                List<Integer> known = store.computeIfAbsent(step[0], _ -> new ArrayList<>());
                if (step[1] > 0) {
                    text.append("[:%s %d %d] ".formatted(type.write(), step[0], step[1]));
                    if (performed) {
                        known.add(step[1]);
                    }
                } else {
                    text.append("[:r %d %s] ".formatted(step[0], outcome.equals("ok") ? read(known) : "nil"));
                }
            }
            lines.add("{:type :%s, :f :txn, :value [%s], :process %d, :time %d, :index %d}"
                    .formatted(outcome, text.toString().strip(), process, lines.size(), lines.size()));
        }

        private String read(List<Integer> known) {
            int length = Math.max(0, known.size() - (random.nextInt(30) == 0 ? 1 : 0));
            if (type == DataType.LIST) {
                return known.subList(0, length).toString().replace(",", "");
            }
            return length == 0 ? "nil" : known.get(length - 1).toString();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{:type :invoke, :f :txn, :value [[:r 1 nil]], :process 0}]",
                "{\"type\":\"invoke\",\"f\":\"txn\",\"value\":[[\"r\",1,null]],\"process\":0}",
                "{:type :invoke, :f :txn, :value [[:r :x nil]], :process 0}",
                "{:type :invoke, :f :txn, :value [[:append 1 -1]], :process 0}",
                "{:type :invoke, :f :txn, :value [[:r 1 nil]], :process 0} ; begins",
                "{:type :invoke, :f :txn, :value [[:r 1 nil]],| :process 0}",
                "{:type :invoke, :f :txn, :value [[:r 1 nil]], :process 0, :key 3}",
                "{:type :invoke, :f :txn, :value [[:r 1 nil]], :process 0, :process 1}",
                "{:type :ok, :f :txn, :value [[:r 1 nil]], :process 0}",
                "{:type :invoke, :f :txn, :value [[:r 1 nil]], :process 0",
                "\ufeff{:type :invoke, :f :txn, :value [[:r 1 nil]], :process 0}",
                "{:type :invoke, :f :txn, :value [[:r 1 nil]], :process 0, :time 5}|{:type :ok, :f :txn, :value [[:r 1 nil]], :process 0, :time 4}",
                "{:type :invoke, :f :txn, :value [[:r 1 nil]], :process 0}|{:type :ok, :f :txn, :value [[:r 1 [1 2]]], :process 0}|{:type :invoke, :f :txn, :value [[:r 1 nil]], :process 0}|{:type :ok, :f :txn, :value [[:r 1 [1 23]]], :process 0}",
            })
    void leavesOtherFormsToTheGeneralReader(String text) throws IOException {
        Path file = folder.resolve("history.edn");
        Files.writeString(file, text.replace('|', '\n'));
        var audit = new TransactionAudit(DataType.LIST, ConsistencyModel.STRICT_SERIALIZABLE);
        assertThat(audit.read(file, 1)).isFalse();
        assertThat(audit.transactions()).isZero();
    }

    /** A client that mixes up its answers must neither hide a violation nor make one. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "[:r 2 nil] [:append 3 1]",
                "[:append 3 1] [:r 1 nil]",
                "[:append 1 4] [:append 3 1]",
                "[:r 1 [4]] [:append 3 2]",
                "[:r 1 nil]",
                "[:r 1 nil] [:append 3 1] [:r 1 nil]",
            })
    void answerHasTheStepsOfItsRequest(String answer) throws IOException {
        Path file = folder.resolve("history.edn");
        String request = "{:type :invoke, :f :txn, :value [[:r 1 nil] [:append 3 1]], :process 0}\n";
        String ok = "{:type :ok, :f :txn, :value [%s], :process 0}\n";
        Files.writeString(file, request + ok.formatted("[:r 1 [4]] [:append 3 1]"));
        var audit = new TransactionAudit(DataType.LIST, ConsistencyModel.STRICT_SERIALIZABLE);
        assertThat(audit.read(file, 1)).isTrue();
        Files.writeString(file, request + ok.formatted(answer));
        assertThat(audit.read(file, 1)).isFalse();
        assertThatThrownBy(() -> general(file, DataType.LIST))
                .isInstanceOf(MisfitException.class)
                .hasMessageContaining("event 1 completes a transaction with other steps than event 0 began it with");
    }

    @Test
    void readsPartsOfAFileInTheirOrder() throws IOException {
        var lines = new ArrayList<String>();
        var elements = new StringBuilder();
        for (int i = 0; i < 1_500; i++) {
            lines.add("{:type :invoke, :f :txn, :value [[:append 1 %d] [:r 1 nil]], :process 0}".formatted(i));
            elements.append(i == 0 ? "" : " ").append(i);
            lines.add("{:type :ok, :f :txn, :value [[:append 1 %d] [:r 1 [%s]]], :process 0}".formatted(i, elements));
        }
        Path file = folder.resolve("long.edn");
        Files.write(file, lines);
        assertThat(Files.size(file)).isGreaterThan(4 << 20);
        var audit = new TransactionAudit(DataType.LIST, ConsistencyModel.STRICT_SERIALIZABLE);
        assertThat(audit.read(file, 2)).isTrue();
        assertThat(audit.finding()).isInstanceOf(Finding.Valid.class);
        assertThat(audit.succeeded()).isEqualTo(1_500);
    }
}
