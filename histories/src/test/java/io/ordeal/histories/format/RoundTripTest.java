package io.ordeal.histories.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.History;
import io.ordeal.histories.op.Outcome;
import io.ordeal.histories.op.Responder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundTripTest {

    private static final int SEEDS = Math.toIntExact(3 * Long.getLong("ordeal.scale", 1));

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"h.edn", "h.jsonl", "h.edn.gz", "h.jsonl.gz"})
    void readsWhatWasWritten(String name) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Event> events = new RandomEvents(new SplittableRandom(seed)).events(50);
            assertThat(read(write(name, events))).as("seed " + seed).isEqualTo(events);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"h.edn", "h.jsonl", "h.jsonl.gz"})
    void writesEqualBytesForEqualEvents(String name) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Event> events = new RandomEvents(new SplittableRandom(seed)).events(20);
            byte[] first = Files.readAllBytes(write(name, events));
            byte[] second = Files.readAllBytes(write(name, read(folder.resolve(name))));
            assertThat(second).as("seed " + seed).isEqualTo(first);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"h.edn", "h.jsonl"})
    void readsCompleteEventsBeforeAnyTruncation(String name) throws IOException {
        List<Event> events = new RandomEvents(new SplittableRandom(1)).events(5);
        byte[] whole = Files.readAllBytes(write(name, events));
        int complete = 0;
        int lineStart = 0;
        for (int length = 0; length < whole.length; length++) {
            lineStart = length > 0 && whole[length - 1] == '\n' ? length : lineStart;
            boolean atLineEnd = whole[length] == '\n';
            complete += atLineEnd ? 1 : 0;
            Path file = folder.resolve("cut-" + name);
            Files.write(file, Arrays.copyOf(whole, length));
            try (HistoryReader reader = HistoryReader.open(file, Truncation.ALLOWED)) {
                assertThat(drain(reader)).as("cut at " + length).isEqualTo(events.subList(0, complete));
                assertThat(reader.cut().isPresent()).as("cut at " + length).isEqualTo(length > lineStart && !atLineEnd);
            }
        }
    }

    @Test
    void appendedEventsAreReadableBeforeClose() throws IOException {
        List<Event> events = new RandomEvents(new SplittableRandom(2)).events(20);
        for (String name : List.of("open.jsonl", "open.edn", "open.jsonl.gz")) {
            Path file = folder.resolve(name);
            try (HistoryWriter writer = HistoryWriter.create(file)) {
                for (int i = 0; i < events.size(); i++) {
                    writer.append(events.get(i));
                    try (HistoryReader reader = HistoryReader.open(file, Truncation.ALLOWED)) {
                        assertThat(drain(reader)).isEqualTo(events.subList(0, i + 1));
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"h.edn", "h.jsonl", "h.jsonl.gz"})
    void nodesThatAnsweredAreWrittenAndRead(String name) throws IOException {
        var pairing = new History.Pairing();
        pairing.add(new Invocation(0, 1, 0, "write", 5));
        pairing.add(new Invocation(1, 2, 1, "read", null));
        pairing.add(
                new Completion(2, 3, 1, Outcome.OK, "read", 5, Optional.empty()),
                Optional.of(new Responder("n2", OptionalLong.of(7))));
        pairing.add(
                new Completion(3, 4, 0, Outcome.FAIL, "write", 5, Optional.of("refused")),
                Optional.of(new Responder("n1", OptionalLong.empty())));
        pairing.add(new Invocation(4, 5, 1, "read", null));
        pairing.add(new Completion(5, 6, 1, Outcome.OK, "read", 5, Optional.empty()));
        var history = pairing.history();
        Path file = folder.resolve(name);
        try (HistoryWriter writer = HistoryWriter.create(file)) {
            writer.append(history);
        }

        var read = HistoryReader.read(file, Truncation.REFUSED);
        assertThat(read.events()).isEqualTo(history.events());
        assertThat(read.operations().stream().map(read::responder))
                .containsExactly(
                        Optional.of(new Responder("n1", OptionalLong.empty())),
                        Optional.of(new Responder("n2", OptionalLong.of(7))),
                        Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"h.edn", "h.jsonl"})
    void routesOfAnswersAreWrittenAndRead(String name) throws IOException {
        var pairing = new History.Pairing();
        int index = 0;
        for (Responder responder : List.of(
                new Responder("n2", OptionalLong.empty()),
                Responder.ofRequestTo("n2", OptionalLong.empty()),
                Responder.ofClient("n2"),
                Responder.named("n2", "n1"))) {
            pairing.add(new Invocation(index++, index, 0, "read", null));
            pairing.add(
                    new Completion(index++, index, 0, Outcome.OK, "read", 5, Optional.empty()), Optional.of(responder));
        }
        Path file = folder.resolve(name);
        try (HistoryWriter writer = HistoryWriter.create(file)) {
            writer.append(pairing.history());
        }

        var read = HistoryReader.read(file, Truncation.REFUSED);
        assertThat(read.operations().stream()
                        .flatMap(operation -> read.responder(operation).stream())
                        .map(it -> it.node() + " " + it.contacted() + " " + it.isKnown() + " " + it.wasReached()))
                .containsExactly("n2 n2 true true", "n2 n2 false true", "n2 n2 false false", "n2 n1 true true");
    }

    @Test
    void nodesOfAFileThatIsSortedByTimeStayWithTheirOperations() throws IOException {
        Path file = folder.resolve("two-logs.jsonl");
        Files.writeString(file, """
                {"process":0,"type":"invoke","f":"write","value":1,"time":10}
                {"process":0,"type":"ok","f":"write","value":1,"time":20,"node":"n1","term":2}
                {"process":0,"type":"invoke","f":"write","value":2,"time":50}
                {"process":0,"type":"ok","f":"write","value":2,"time":60,"node":17}
                {"process":1,"type":"invoke","f":"read","value":null,"time":15}
                {"process":1,"type":"ok","f":"read","value":1,"time":25,"node":"n2"}
                """);
        var history = HistoryReader.read(file, Truncation.REFUSED);
        assertThat(history.operations().stream().map(history::responder))
                .containsExactly(
                        Optional.of(new Responder("n1", OptionalLong.of(2))),
                        Optional.of(new Responder("n2", OptionalLong.empty())),
                        Optional.empty());
    }

    private Path write(String name, List<Event> events) throws IOException {
        Path file = folder.resolve(name);
        try (HistoryWriter writer = HistoryWriter.create(file)) {
            for (Event event : events) {
                writer.append(event);
            }
        }
        return file;
    }

    private static List<Event> read(Path file) throws IOException {
        try (HistoryReader reader = HistoryReader.open(file, Truncation.REFUSED)) {
            return drain(reader);
        }
    }

    private static List<Event> drain(HistoryReader reader) throws IOException {
        var events = new ArrayList<Event>();
        for (Optional<Event> event = reader.next(); event.isPresent(); event = reader.next()) {
            events.add(event.get());
        }
        return events;
    }
}
