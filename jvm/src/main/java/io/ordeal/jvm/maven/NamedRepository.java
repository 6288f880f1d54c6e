package io.ordeal.jvm.maven;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Maven repository that a program names among its jars.
 *
 * @param id under which {@code settings.xml} has its password or mirror
 */
public record NamedRepository(String id, String url) {

    private static final Pattern FORM = Pattern.compile("(?:([\\w.-]+)::)?(https?://.+|file:.+)");

    /**
     * Reads {@code URL} or {@code ID::URL}. Returns empty for any other text.
     *
     * @param folder to which a path after {@code file:} is relative
     * @throws IllegalArgumentException if the URL has a password, which every run folder would keep
     */
    public static Optional<NamedRepository> parse(String text, Path folder) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String url = matcher.group(2);
        if (url.matches("https?://[^/]*@.*")) {
            throw new IllegalArgumentException(
                    "the URL of a repository must not have a user or password; write ID::URL, and add a server with that ID to Maven's settings.xml");
        }
        if (url.matches("file:[^/].*")) {
            url = ""
                    + folder.resolve(url.substring("file:".length()))
                            .normalize()
                            .toUri();
        }
        String id = matcher.group(1);
        return Optional.of(new NamedRepository(id == null ? "ordeal-" + Integer.toHexString(url.hashCode()) : id, url));
    }
}
