package io.ordeal.server.api;

import io.ordeal.server.keys.Text;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Optional;

/**
 * The parameters of a request: those of a form in the body come before those of the query, and the first value of each
 * counts.
 */
final class FormParameters {

    /** Longer bodies are rejected. */
    static final int BODY_BYTES_MAX = 10 << 20;

    private static final MediaType FORM = MediaType.parse("application/x-www-form-urlencoded");
    private static final Text SEMICOLON = Text.of("invalid semicolon separator in query");

    private final EnumMap<Parameter, Text> values = new EnumMap<>(Parameter.class);
    private Optional<Text> problem = Optional.empty();

    private FormParameters() {}

    static FormParameters of(Request request, byte[] query) {
        var form = new FormParameters();
        if (request.method().equals("PUT") || request.method().equals("POST")) {
            String type = request.headers().getOrDefault("content-type", "");
            form.addBody(type.equals(FORM.name()) ? FORM : MediaType.parse(type), request.body());
        }
        form.add(query);
        return form;
    }

    /** The first encoding error, if there is one. */
    Optional<Text> problem() {
        return problem;
    }

    Optional<Text> value(Parameter field) {
        return Optional.ofNullable(values.get(field));
    }

    /** A body that is not a form is ignored, except for an invalid content type. */
    private void addBody(MediaType type, byte[] body) {
        boolean isForm = type.name().equals(FORM.name());
        if (isForm && body.length > BODY_BYTES_MAX) {
            report(Text.of("http: POST too large"));
            return;
        }
        type.problem().ifPresent(problem -> report(Text.of(problem)));
        if (isForm) {
            add(body);
        }
    }

    /** As in Go, the first error is reported, but a semicolon replaces an earlier error. */
    private void add(byte[] encoded) {
        Optional<Text> error = Optional.empty();
        // A string is searched many bytes at a time.
        String text = new String(encoded, StandardCharsets.ISO_8859_1);
        for (int start = 0; start < encoded.length; ) {
            int end = find('&', text, start, encoded.length);
            Optional<Text> next = addPair(encoded, text, start, end);
            if (error.isEmpty() || next.filter(SEMICOLON::equals).isPresent()) {
                error = next;
            }
            start = end + 1;
        }
        error.ifPresent(this::report);
    }

    /** Adds a pair, or returns why it is invalid. */
    private Optional<Text> addPair(byte[] encoded, String text, int start, int end) {
        if (find(';', text, start, end) < end) {
            return Optional.of(SEMICOLON);
        }
        int equals = find('=', text, start, end);
        int value = Math.min(equals + 1, end);
        if (find('%', text, start, end) == end && find('+', text, start, end) == end) {
            Parameter.of(Text.of(encoded, start, equals))
                    .ifPresent(field -> values.putIfAbsent(field, Text.of(encoded, value, end)));
            return Optional.empty();
        }
        Optional<Text> error = PercentEncoding.invalidEscape(encoded, start, equals)
                .or(() -> PercentEncoding.invalidEscape(encoded, equals, end));
        if (error.isPresent()) {
            return Optional.of(Text.of("invalid URL escape ").concat(GoQuoted.of(error.get())));
        }
        Parameter.of(PercentEncoding.decode(encoded, start, equals, true))
                .ifPresent(
                        field -> values.computeIfAbsent(field, _ -> PercentEncoding.decode(encoded, value, end, true)));
        return Optional.empty();
    }

    private void report(Text what) {
        if (problem.isEmpty()) {
            problem = Optional.of(what);
        }
    }

    private static int find(char wanted, String text, int from, int to) {
        int position = text.indexOf(wanted, from, to);
        return position < 0 ? to : position;
    }
}
