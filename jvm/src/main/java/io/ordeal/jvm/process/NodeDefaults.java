package io.ordeal.jvm.process;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What a node's JVM starts with in place of the settings of the machine, so that a seed means the same run everywhere. */
public final class NodeDefaults {

    private NodeDefaults() {}

    /** Returns the system properties that a program's own ones override. */
    public static Map<String, String> properties(List<Path> classPath) {
        var properties = new TreeMap<String, String>();
        properties.put("java.class.path", classPath.stream().map(Path::toString).collect(joining(File.pathSeparator)));
        properties.put("user.timezone", "UTC");
        properties.put("user.language", "en");
        properties.put("user.country", "US");
        properties.put("user.variant", "");
        return properties;
    }

    /** Sets the default locale of the current process from its properties, as a JVM does when it starts. */
    public static void setLocale() {
        Locale.setDefault(Locale.of(
                System.getProperty("user.language"),
                System.getProperty("user.country"),
                System.getProperty("user.variant")));
    }
}
