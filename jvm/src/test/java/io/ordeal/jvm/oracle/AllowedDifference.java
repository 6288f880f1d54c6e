package io.ordeal.jvm.oracle;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A difference from the real JDK that the manual states. The rest of a program is not compared after it.
 *
 * @param simulated a regular expression that is found in the simulated line, which reads {@code step -> result}
 * @param page of the manual
 * @param sentence on that page
 */
record AllowedDifference(String simulated, String page, String sentence) {

    static final List<AllowedDifference> ALL = List.of(new AllowedDifference(
            "links of the file .* -> [2-9]",
            "simulation/network-and-disk.md",
            "The link count of a file includes deleted names that a power failure may bring back."));

    static boolean allows(String line) {
        return ALL.stream()
                .anyMatch(allowed ->
                        Pattern.compile(allowed.simulated).matcher(line).find());
    }
}
