package io.ordeal.docker.compose;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the numbers, sizes, durations, file modes and ports of a Compose file. */
final class Quantities {

    private static final String DECIMAL = "([0-9]{1,18}(?:\\.[0-9]{0,18})?|\\.[0-9]{1,18})";
    private static final Pattern SIZE = Pattern.compile(DECIMAL + " ?(?:([kmgtp])i?)?b?");
    private static final Pattern SPAN = Pattern.compile(DECIMAL + "(ns|us|µs|ms|s|m|h|d|w)");
    private static final Pattern PORTS = Pattern.compile("(?:.*:)?([0-9]{1,5})(?:-([0-9]{1,5}))?(?:/(tcp|udp|sctp))?");

    /** Of a longer range, only the first ports are known as those of a service. */
    private static final int LONGEST_RANGE = 16;

    private Quantities() {}

    static long number(ComposeValue value, long least, long most) {
        try {
            long number = Long.parseLong(value.evaluated());
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw value.isNot("a whole number from " + least + (most == Long.MAX_VALUE ? " on" : " to " + most));
    }

    /** Returns bytes; -1 stands for no limit. */
    static long bytes(ComposeValue value) {
        if (value.text().equals("-1")) {
            return -1;
        }
        Matcher size = SIZE.matcher(value.evaluated().toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw value.isNot("a size; write 512m or 2g");
        }
        int power = size.group(2) == null ? 0 : "kmgtp".indexOf(size.group(2)) + 1;
        return whole(value, new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(1L << (10 * power))));
    }

    static long nanoCpus(ComposeValue value) {
        return whole(
                value, new BigDecimal(value.text(DECIMAL, "a number of processors; write 0.5 or 2")).movePointRight(9));
    }

    private static long whole(ComposeValue value, BigDecimal number) {
        if (number.toBigInteger().bitLength() >= Long.SIZE - 1) {
            throw value.problem("\"%s\" is too large".formatted(value.text()));
        }
        return number.longValue();
    }

    static Duration duration(ComposeValue value) {
        String text = value.text();
        Matcher span = SPAN.matcher(text);
        BigDecimal nanos = BigDecimal.ZERO;
        for (int at = 0; (at == 0 || at < text.length()) && !text.equals("0"); at = span.end()) {
            if (!span.region(at, text.length()).lookingAt()) {
                throw value.isNot("a duration; write 500ms, 10s or 1m30s");
            }
            nanos = nanos.add(new BigDecimal(span.group(1))
                    .multiply(BigDecimal.valueOf(unit(span.group(2)).toNanos())));
        }
        return Duration.ofNanos(whole(value, nanos));
    }

    private static Duration unit(String name) {
        return switch (name) {
            case "ns" -> Duration.ofNanos(1);
            case "ms" -> Duration.ofMillis(1);
            case "s" -> Duration.ofSeconds(1);
            case "m" -> Duration.ofMinutes(1);
            case "h" -> Duration.ofHours(1);
            case "d" -> Duration.ofDays(1);
            case "w" -> Duration.ofDays(7);
            default -> Duration.ofNanos(1000);
        };
    }

    /** Returns a file mode. A text is octal, while a number is octal only if it begins with 0. */
    static int mode(ComposeValue value) {
        return value.content() instanceof ComposeValue.Scalar scalar && scalar.isPlain()
                ? (int) number(value, 0, 07777)
                : Integer.parseInt(value.text("0?[0-7]{1,4}", "a file mode; write 0440"), 8);
    }

    static ComposeValue octalMode(ComposeValue value) {
        return value.asText("0" + Integer.toOctalString(mode(value)));
    }

    /** Returns the TCP ports in the container that {@code ports} and {@code expose} name. */
    static List<String> ports(ComposeValue service) {
        var ports = new LinkedHashSet<String>();
        Stream.concat(service.elements("ports").stream(), service.elements("expose").stream())
                .filter(port -> !port.isMapping()
                        || port.findText("protocol").orElse("tcp").equalsIgnoreCase("tcp"))
                .flatMapToInt(port -> range(port.isMapping() ? port.get("target") : port))
                .forEach(port -> ports.add(Integer.toString(port)));
        return List.copyOf(ports);
    }

    private static IntStream range(ComposeValue value) {
        Matcher ports = PORTS.matcher(value.text().strip().toLowerCase(Locale.ROOT));
        if (!ports.matches()) {
            throw value.isNot("a port; write 8080 or \"8080:80\"");
        }
        int first = Integer.parseInt(ports.group(1));
        int last = ports.group(2) == null ? first : Integer.parseInt(ports.group(2));
        if (first < 1 || last < first || last > 65_535) {
            throw value.isNot("a port from 1 to 65535");
        }
        return ports.group(3) == null || ports.group(3).equals("tcp")
                ? IntStream.rangeClosed(first, last).limit(LONGEST_RANGE)
                : IntStream.empty();
    }
}
