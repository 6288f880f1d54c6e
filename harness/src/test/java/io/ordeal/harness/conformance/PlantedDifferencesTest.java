package io.ordeal.harness.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the differential test itself: responses of one of two equal servers are changed, which must be found and
 * reduced to a few requests.
 */
@Tag("nightly")
class PlantedDifferencesTest {

    private static final int RANDOM_SEQUENCES = 60;

    @TempDir
    private static Path folder = Path.of("");

    private static ServerProcess first;
    private static ServerProcess second;

    @BeforeAll
    static void start() throws IOException {
        first = ServerProcess.start(folder.resolve("first"));
        second = ServerProcess.start(folder.resolve("second"));
    }

    @AfterAll
    static void stop() {
        first.close();
        second.close();
    }

    /**
     * A change of responses that must be found.
     *
     * @param maxRequests how many requests the reduced sequence may have
     */
    record PlantedDifference(String name, String location, int maxRequests, UnaryOperator<Response> responseFilter) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<PlantedDifference> plantedDifferences() {
        return List.of(
                new PlantedDifference("status", "line", 1, line("201 Created", "200 OK")),
                new PlantedDifference("reason", "line", 1, line("404 Not Found", "404 Gone")),
                new PlantedDifference(
                        "missing header", "header X-Etcd-Index", 1, header("X-Etcd-Index", _ -> Optional.empty())),
                new PlantedDifference(
                        "content type",
                        "header Content-Type",
                        1,
                        header("Content-Type", _ -> Optional.of("text/json"))),
                new PlantedDifference(
                        "index in a header",
                        "header X-Etcd-Index",
                        1,
                        header("X-Etcd-Index", index -> Optional.of(increment(index)))),
                new PlantedDifference(
                        "date", "header Date", 1, header("Date", date -> Optional.of(date.replace("GMT", "UTC")))),
                new PlantedDifference(
                        "cluster", "header X-Etcd-Cluster-Id", 1, header("X-Etcd-Cluster-Id", _ -> Optional.of("1"))),
                new PlantedDifference(
                        "constant raft index", "header X-Raft-Index", 2, header("X-Raft-Index", _ -> Optional.of("7"))),
                new PlantedDifference(
                        "raft index 0", "header X-Raft-Index", 1, header("X-Raft-Index", _ -> Optional.of("0"))),
                new PlantedDifference("term", "header X-Raft-Term", 1, header("X-Raft-Term", _ -> Optional.of(""))),
                new PlantedDifference("message", "body /message", 1, body("Key not found", _ -> "key not found")),
                new PlantedDifference("cause", "body /cause", 2, body(" != ", _ -> " <> ")),
                new PlantedDifference(
                        "index of an error",
                        "body /index",
                        1,
                        body("(\"index\":)([1-9]\\d*)", PlantedDifferencesTest::incrementNumber)),
                new PlantedDifference(
                        "modified index",
                        "body /node/modifiedIndex",
                        1,
                        body("(\"modifiedIndex\":)(\\d+)", PlantedDifferencesTest::incrementNumber)),
                new PlantedDifference(
                        "missing field", "body /node/createdIndex", 1, body(",\"createdIndex\":\\d+", _ -> "")),
                new PlantedDifference(
                        "missing prevNode", "body /prevNode", 2, body(",\"prevNode\":\\{[^}]*}", _ -> "")),
                new PlantedDifference(
                        "order of fields",
                        "body /node order of fields",
                        1,
                        body(
                                "(\"modified\\w+\":\\d+),(\"created\\w+\":\\d+)",
                                found -> found.group(2) + "," + found.group(1))),
                new PlantedDifference(
                        "order of nodes",
                        "body /node/nodes/0/key",
                        3,
                        body(
                                "\\[(\\{[^{}]*}),(\\{[^{}]*})]",
                                found -> "[" + found.group(2) + "," + found.group(1) + "]")),
                new PlantedDifference(
                        "one node too many",
                        "body /node/nodes size",
                        2,
                        body(
                                "(\"nodes\":\\[)(\\{[^{}]*})",
                                found -> found.group(1) + found.group(2) + "," + found.group(2))),
                new PlantedDifference(
                        "ttl", "body /node/ttl", 1, body("(\"ttl\":)(\\d+)", PlantedDifferencesTest::incrementNumber)),
                new PlantedDifference(
                        "expiration",
                        "body /node/expiration",
                        1,
                        body("(\"expiration\":\".{17})\\d", found -> found.group(1) + "x")),
                new PlantedDifference(
                        "year of expiration",
                        "body /node/expiration",
                        1,
                        body("(\"expiration\":\"...)\\d", found -> found.group(1) + "0")),
                new PlantedDifference(
                        "digits of expiration",
                        "body /node/expiration",
                        1,
                        body("(\"expiration\":\"[^\"]*)Z", found -> found.group(1) + "0Z")),
                new PlantedDifference("escapes", "bytes", 1, body("u003c", _ -> "u003C")),
                new PlantedDifference("newline", "bytes", 1, body("}\n", _ -> "}")),
                new PlantedDifference("plain text", "body", 1, body("404 page not found\n", _ -> "404 page not found")),
                new PlantedDifference("length for HEAD", "framing", 1, framing("length (\\d+)", "length 1$1")),
                new PlantedDifference("framing", "framing", 1, framing("length", "end")),
                new PlantedDifference(
                        "end of connection", "connection", 1, response -> response.withConnectionClosed(true)));
    }

    private static String increment(String number) {
        return Long.toString(Long.parseLong(number) + 1);
    }

    private static String incrementNumber(MatchResult found) {
        return found.group(1) + increment(found.group(2));
    }

    private static UnaryOperator<Response> line(String right, String wrong) {
        return response ->
                response.with(response.statusLine().replace(right, wrong), response.headers(), response.text());
    }

    private static UnaryOperator<Response> header(String name, Function<String, Optional<String>> change) {
        return response -> {
            var headers = new TreeMap<>(response.headers());
            headers.computeIfPresent(name, (_, value) -> change.apply(value).orElse(null));
            return response.with(response.statusLine(), headers, response.text());
        };
    }

    private static UnaryOperator<Response> body(String right, Function<MatchResult, String> change) {
        Pattern pattern = Pattern.compile(right);
        return response -> response.with(
                response.statusLine(),
                response.headers(),
                pattern.matcher(response.text()).replaceAll(found -> Matcher.quoteReplacement(change.apply(found))));
    }

    private static UnaryOperator<Response> framing(String right, String wrong) {
        return response -> new Response(
                response.statusLine(),
                response.headers(),
                response.framing().replaceFirst(right, wrong),
                response.body(),
                response.interimStatusLines(),
                response.connectionClosed());
    }

    @ParameterizedTest
    @MethodSource("plantedDifferences")
    void findsAndReducesPlantedDifference(PlantedDifference planted) {
        try (var reference = compared("first", first, UnaryOperator.identity());
                var subject = compared("second", second, planted.responseFilter())) {
            var tester = new DifferentialTester(reference, subject);
            Mismatch mismatch = Stream.iterate(1L, seed -> seed + 1)
                    .limit(RANDOM_SEQUENCES)
                    .flatMap(seed -> tester.run(RequestCategory.randomSequence(seed)).stream())
                    .filter(found -> found.kind().equals(planted.location()))
                    .findFirst()
                    .map(found -> SequenceReducer.reduce(found, tester))
                    .orElseThrow(() -> new AssertionError("not found in " + tester.requestCount() + " requests"));
            assertThat(mismatch.exchanges())
                    .as(tester.describe(mismatch))
                    .hasSizeLessThanOrEqualTo(planted.maxRequests());
        }
    }

    @Test
    void findsNoDifferenceBetweenEqualServers() {
        try (var reference = compared("first", first, UnaryOperator.identity());
                var subject = compared("second", second, UnaryOperator.identity())) {
            var tester = new DifferentialTester(reference, subject);
            assertThat(Stream.iterate(1L, seed -> seed + 1)
                            .limit(RANDOM_SEQUENCES)
                            .flatMap(seed -> tester.run(RequestCategory.randomSequence(seed)).stream())
                            .map(tester::describe))
                    .isEmpty();
            assertThat(tester.requestCount()).isGreaterThan(5 * RANDOM_SEQUENCES);
            assertThat(tester.intendedDifferences())
                    .extracting(IntendedDifference::name)
                    .isSubsetOf("leader");
        }
    }

    private static ComparedServer compared(String name, ServerProcess server, UnaryOperator<Response> responseFilter) {
        return new ComparedServer(name, server.clientAddress(), responseFilter);
    }
}
