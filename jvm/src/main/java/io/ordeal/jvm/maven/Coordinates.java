package io.ordeal.jvm.maven;

import java.util.List;
import java.util.Optional;

/**
 * The name of a published jar.
 *
 * @param classifier empty for the main jar
 */
public record Coordinates(String group, String name, String version, String type, String classifier) {

    private static final List<String> TYPES = List.of("jar", "pom", "test-jar");

    /**
     * Reads {@code group:name:version[:type][:classifier]}, or {@code group:name:type[:classifier]:version} as Maven
     * prints it. Returns empty for any other text.
     */
    public static Optional<Coordinates> parse(String text) {
        if (!text.matches("[\\w.-]+(:[\\w.+-]+){2,4}")) {
            return Optional.empty();
        }
        List<String> parts = List.of(text.split(":"));
        boolean versionLast = TYPES.contains(parts.get(2)) && parts.size() > 3;
        List<String> rest = versionLast ? parts.subList(2, parts.size() - 1) : parts.subList(3, parts.size());
        boolean hasType = rest.size() == 2 || (rest.size() == 1 && TYPES.contains(rest.getFirst()));
        return Optional.of(new Coordinates(
                parts.get(0),
                parts.get(1),
                versionLast ? parts.getLast() : parts.get(2),
                hasType ? rest.getFirst() : "jar",
                rest.size() > (hasType ? 1 : 0) ? rest.getLast() : ""));
    }
}
