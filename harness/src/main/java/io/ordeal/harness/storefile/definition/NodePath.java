package io.ordeal.harness.storefile.definition;

import io.ordeal.harness.storefile.definition.YamlFields.YamlValue;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP address in a node: {@code /status}, {@code :8008/status} or {@code http://$host:8008/status}.
 *
 * @param port empty for the port on which the node serves clients
 */
public record NodePath(Optional<Integer> port, String path) {

    private static final Pattern ADDRESS = Pattern.compile(
            "(?:(?:http://)?\\$(?:host|node|\\{host}|\\{node}))?(?::(?:(?<port>[0-9]{1,5})|\\$port|\\$\\{port}))?(?<path>/\\S*)");

    private static final int HTTP = 80;

    /** Returns the address in a text; empty if the text is no address at all. */
    static Optional<NodePath> parse(YamlValue value, String text) {
        Matcher parts = ADDRESS.matcher(text);
        if (!parts.matches()) {
            if (text.contains("://")) {
                throw value.problem(
                        "\"%s\" is not an address in a node; write /path, :8008/path or http://$host:8008/path"
                                .formatted(text));
            }
            return Optional.empty();
        }
        Optional<Integer> port = Optional.ofNullable(parts.group("port")).map(Integer::valueOf);
        if (port.filter(number -> number < 1 || number > 65_535).isPresent()) {
            throw value.problem("%s is not a port; write the one inside the container".formatted(port.get()));
        }
        boolean isUrlWithoutPort = text.matches("http://[^:/]*/.*");
        return Optional.of(new NodePath(isUrlWithoutPort ? Optional.of(HTTP) : port, parts.group("path")));
    }
}
