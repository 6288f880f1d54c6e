package io.ordeal.harness.storefile.definition;

import io.ordeal.harness.storefile.definition.YamlFields.YamlValue;
import io.ordeal.nemesis.topology.Roles;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How one sees that a node leads.
 *
 * @param line of the file
 * @param role the nodes that can lead
 */
public record LeaderSign(int line, Question question, NodeChoice role) {

    private static final String CLIENT = "client";

    /** What each node is asked. */
    public sealed interface Question {}

    /** A GET request, such as {@code :8008/primary 200}, with the answer that only a leader gives. */
    public record Request(NodePath address, AnswerPattern answer) implements Question {}

    /**
     * A query of the database.
     *
     * @param port replaces the client port in the URL
     * @param answer what the first value of a leader matches; empty if that value is true
     */
    public record Query(String sql, Optional<Integer> port, Optional<Pattern> answer) implements Question {}

    /**
     * A command in the node, which a leader ends with exit code 0.
     *
     * @param answer what the output of a leader matches; empty for any output but a word for false
     */
    public record Command(List<Template> words, Optional<Pattern> answer) implements Question {}

    /** The operation {@code leader} of the client program. */
    public record ByClient() implements Question {}

    static LeaderSign parse(YamlValue value, Roles roles, StoreAccess access) {
        if (value.isText()) {
            Question question = value.text().equals(CLIENT) ? byClient(value, access) : request(value);
            return new LeaderSign(value.line(), question, NodeChoice.ANY);
        }
        YamlFields fields = value.fields();
        String kind = fields.oneOf(value, List.of("request", "sql", "run", CLIENT), List.of("role", "answer", "port"));
        YamlValue field = fields.get(kind, "how to find the leader");
        Question question = switch (kind) {
            case "request" -> {
                fields.only(List.of(kind, "role"));
                yield request(field);
            }
            case "sql" -> query(field, fields, access);
            case "run" ->
                new Command(
                        CommandWords.parseCommand(field, Placeholders.names(roles)),
                        answer(fields.only(List.of(kind, "role", "answer"))));
            default -> {
                fields.only(List.of(kind, "role"));
                field.text("true", "true; write {client: true, role: NAME}");
                yield byClient(field, access);
            }
        };
        return new LeaderSign(value.line(), question, NodeChoice.parse(fields.find("role"), roles));
    }

    private static Request request(YamlValue value) {
        String[] parts = value.text().replaceFirst("^GET\\s+", "").split("\\s+", 2);
        NodePath address = NodePath.parse(value, parts[0])
                .filter(_ -> parts.length == 2)
                .orElseThrow(() -> value.problem(
                        "\"%s\" does not identify a leader; write a path and the answer that only a leader gives, such as /status 200 .*leader.* or :8008/primary 200, or write {sql: QUERY}, {run: COMMAND} or client"
                                .formatted(value.text())));
        return new Request(address, AnswerPattern.parse(value, parts[1]));
    }

    private static Query query(YamlValue field, YamlFields fields, StoreAccess access) {
        if (!(access instanceof Database database)) {
            throw field.problem("a query needs `jdbc:`; without it, use a command, such as {run: COMMAND}");
        }
        if (Stream.of("host", "node", "all").noneMatch(database.url()::has)) {
            throw field.problem("the query has to reach each node; use $host or $all in `jdbc:`");
        }
        Optional<YamlValue> port = fields.find("port");
        if (port.isPresent() && Stream.of("port", "all").noneMatch(database.url()::has)) {
            throw port.get().problem("has no effect, since `jdbc:` has neither $port nor $all");
        }
        return new Query(Template.parse(field, List.of()).prepared(), port.map(YamlValue::port), answer(fields));
    }

    private static ByClient byClient(YamlValue field, StoreAccess access) {
        if (!(access instanceof ClientCommandLine)) {
            throw field.problem("there is no client program to ask; add `client:`, or find the leader in another way");
        }
        return new ByClient();
    }

    private static Optional<Pattern> answer(YamlFields fields) {
        return fields.find("answer").map(value -> AnswerPattern.expression(value, value.text()));
    }

    /** Returns the port that is asked, if it is not the client port. */
    public Optional<Integer> otherPort() {
        return switch (question) {
            case Request request -> request.address().port();
            case Query query -> query.port();
            case Command _, ByClient _ -> Optional.empty();
        };
    }
}
