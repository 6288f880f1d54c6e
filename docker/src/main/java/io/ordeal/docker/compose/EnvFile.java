package io.ordeal.docker.compose;

import io.ordeal.docker.compose.ComposeValue.Place;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the variables of {@code .env} and of the files that {@code env_file} names. */
final class EnvFile {

    private static final Pattern NAME =
            Pattern.compile("(?:export[ \t]+)?([\\p{L}\\p{N}_.\\[\\]-]+)\\h*(?:([=:])\\h*|(?=\n)|\\z)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:([abfnrtv$\\\\])|0([0-3][0-7]{2}))");

    private final String text;
    private final String file;
    private int at;
    private int line = 1;

    EnvFile(String text, String file) {
        this.text = text;
        this.file = file;
    }

    /**
     * Adds the variables to {@code result}.
     *
     * @param outer the variables that values may use; they take precedence over those of {@code result}
     */
    void addTo(Map<String, String> result, Function<String, Optional<String>> outer, Reading reading) {
        var interpolation =
                new Interpolation(name -> outer.apply(name).or(() -> Optional.ofNullable(result.get(name))), reading);
        Matcher start = NAME.matcher(text);
        while (skipComments()) {
            if (!start.region(at, text.length()).lookingAt()) {
                throw new Place(file, line, "").problem("not a variable; write NAME=value, or begin a comment with #");
            }
            String name = start.group(1);
            at = start.end();
            if (start.group(2) == null) {
                outer.apply(name).ifPresent(value -> result.put(name, value));
            } else {
                result.put(name, value(new Place(file, line, name), interpolation));
            }
        }
    }

    /** Adds the variables of a file with {@code format: raw}, in which quotes and dollar signs are ordinary characters. */
    void addRawTo(Map<String, String> result, Function<String, Optional<String>> outer) {
        while (skipComments()) {
            String[] parts = restOfLine().split("=", 2);
            if (!parts[0].matches("\\S+")) {
                throw new Place(file, line, "").problem("not a variable; write NAME=value");
            }
            (parts.length == 2 ? Optional.of(parts[1]) : outer.apply(parts[0]))
                    .ifPresent(value -> result.put(parts[0], value));
        }
    }

    /** Returns whether there is another variable. */
    private boolean skipComments() {
        while (at < text.length()) {
            char next = text.charAt(at);
            if (next == '#') {
                restOfLine();
            } else if (Character.isWhitespace(next) || Character.isSpaceChar(next)) {
                take();
            } else {
                return true;
            }
        }
        return false;
    }

    private char take() {
        char next = text.charAt(at++);
        line += next == '\n' ? 1 : 0;
        return next;
    }

    private String restOfLine() {
        int start = at;
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
        return text.substring(start, at);
    }

    private String value(Place place, Interpolation interpolation) {
        if (text.startsWith("'", at)) {
            return quoted(place);
        }
        if (text.startsWith("\"", at)) {
            return interpolation.apply(unescaped(quoted(place)), place);
        }
        return interpolation.apply(restOfLine().split(" #", 2)[0].stripTrailing(), place);
    }

    private String quoted(Place place) {
        char quote = take();
        var value = new StringBuilder();
        while (at < text.length()) {
            char next = take();
            if (next == quote) {
                return value.toString();
            }
            if (next == '\\' && at < text.length()) {
                next = take();
                value.append(next == quote ? "" : "\\");
            }
            value.append(next);
        }
        throw place.problem("the quote %s is not closed".formatted(quote));
    }

    private static String unescaped(String value) {
        return ESCAPE.matcher(value)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        switch (escape.group(1)) {
                            case null -> Character.toString(Integer.parseInt(escape.group(2), 8));
                            case "$" -> "$$";
                            case "a" -> "\007";
                            case "v" -> "\013";
                            default -> escape.group().translateEscapes();
                        }));
    }
}
