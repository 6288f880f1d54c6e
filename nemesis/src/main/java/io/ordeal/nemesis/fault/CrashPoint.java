package io.ordeal.nemesis.fault;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A kind of call by which a program changes its disk: the call, and a path in the data folder. Each word of the path that has a digit is
 * written as {@code N}, so all segments of a log have one point. {@code disk-ambush.c} gives points the same names. A simulation
 * adds the code that makes the call.
 *
 * @param name such as {@code sync member/wal/N-N.wal} or {@code sync log by Wal.rotate/Disk.force}
 */
public record CrashPoint(String name) implements Comparable<CrashPoint> {

    /** The pattern that matches every point. */
    public static final String ANY = "* *";

    private static final int LONGEST_NAME = 255;
    private static final int LONGEST_CODE = 120;
    private static final String BY = " by ";
    private static final String OR = " or ";
    private static final String CALL = "sync|rename|delete|create|truncate|write|[*]";
    private static final Pattern NUMBERED = Pattern.compile("[A-Za-z]*[0-9][A-Za-z0-9]*");
    private static final Pattern SPECIAL = Pattern.compile("[^A-Za-z0-9/._$@+=-]");

    /** The calls that are crash points. */
    public enum Call {
        SYNC,
        /** Its point has the path of the target. */
        RENAME,
        DELETE,
        CREATE,
        TRUNCATE,
        /** Only in a simulation. */
        WRITE;

        public String word() {
            return FaultNotation.word(this);
        }
    }

    /** @param path relative to the data folder; empty for that folder */
    public static CrashPoint of(Call call, String path) {
        String bytes = new String(path.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        String plain = path.isEmpty() ? "." : SPECIAL.matcher(bytes).replaceAll("_");
        String name = call.word() + " " + NUMBERED.matcher(plain).replaceAll("N");
        return new CrashPoint(name.substring(0, Math.min(name.length(), LONGEST_NAME)));
    }

    /** Returns this point with the code that makes its call. */
    public CrashPoint by(String code) {
        String plain = SPECIAL.matcher(code).replaceAll("_");
        return code.isEmpty()
                ? this
                : new CrashPoint(name + BY + plain.substring(0, Math.min(plain.length(), LONGEST_CODE)));
    }

    /** Returns its call and its path. */
    public String withoutCode() {
        int code = name.indexOf(BY, name.indexOf(' ') + 1);
        return code < 0 ? name : name.substring(0, code);
    }

    /** Returns the point that stands for this call of this code with all further paths. */
    public CrashPoint withAnyPath() {
        return new CrashPoint(name.substring(0, name.indexOf(' ')) + " *"
                + name.substring(withoutCode().length()));
    }

    /** Returns whether a schedule can have its name as a pattern. */
    public boolean isPattern() {
        try {
            return pattern(name).equals(name);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns the pattern that matches each of several points. */
    public static String anyOf(List<CrashPoint> points) {
        return String.join(OR, points.stream().map(CrashPoint::name).toList());
    }

    /** Returns the parts of a pattern that {@code or} separates. */
    public static List<String> alternatives(String pattern) {
        return pattern.contains(OR) ? List.of(pattern.split(OR + "(?=(?i:" + CALL + ")( |$))", -1)) : List.of(pattern);
    }

    boolean isSync() {
        return name.startsWith(Call.SYNC.word() + " ");
    }

    /**
     * Returns whether a pattern matches the name. {@code *} stands for any text, also with slashes, and {@code ?} for one character. A
     * pattern that names no code matches any.
     */
    public boolean matches(String pattern) {
        for (String one : alternatives(pattern)) {
            if (one.equals(ANY) || matches(one.contains(BY) ? name : withoutCode(), one)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(String name, String pattern) {
        if (pattern.indexOf('*') < 0 && pattern.indexOf('?') < 0) {
            return name.equals(pattern);
        }
        // The positions in the name at which the pattern so far can end.
        var ends = new boolean[name.length() + 1];
        ends[0] = true;
        for (int i = 0; i < pattern.length(); i++) {
            char wanted = pattern.charAt(i);
            var next = new boolean[ends.length];
            next[0] = wanted == '*' && ends[0];
            for (int end = 1; end < ends.length; end++) {
                next[end] = wanted == '*'
                        ? ends[end] || next[end - 1]
                        : ends[end - 1] && (wanted == '?' || wanted == name.charAt(end - 1));
            }
            ends = next;
        }
        return ends[name.length()];
    }

    /**
     * Returns a pattern in its usual form: a call or {@code *}, a space, and a path whose numbers are written as {@code N}.
     * {@code by} and code may follow, and {@code or} and a further pattern.
     *
     * @param text may lack the path, or both
     * @throws IllegalArgumentException if it could never match
     */
    static String pattern(String text) {
        return String.join(
                OR,
                alternatives(text.strip().replaceAll("\\s+", " ")).stream()
                        .map(CrashPoint::withCode)
                        .toList());
    }

    private static String withCode(String text) {
        String start = new CrashPoint(text).withoutCode();
        String code = text.substring(Math.min(text.length(), start.length() + BY.length()));
        requirePlain(code);
        return callAndPath(start) + (code.isEmpty() ? "" : BY + code);
    }

    private static void requirePlain(String text) {
        if (SPECIAL.matcher(text.replace("*", "").replace("?", "")).find()) {
            throw new IllegalArgumentException(
                    "'%s' may have only letters, digits, * ? and / . - _ $ @ + =; write _ for any other character"
                            .formatted(text));
        }
    }

    private static String callAndPath(String text) {
        List<String> words = List.of(text.strip().split("\\s+", 2));
        String call = words.getFirst().isEmpty() ? "*" : words.getFirst().toLowerCase(Locale.ROOT);
        String path = words.size() > 1 ? words.getLast() : "*";
        List<String> calls = Arrays.stream(Call.values()).map(Call::word).toList();
        if (!call.equals("*") && !calls.contains(call)) {
            throw new IllegalArgumentException(
                    "unknown call '%s': must be one of %s or *".formatted(words.getFirst(), String.join(", ", calls)));
        }
        if (path.startsWith("/") || path.startsWith("./") || path.startsWith("$data") || path.endsWith("/")) {
            throw new IllegalArgumentException(
                    "'%s' must be a path within the data folder, such as wal/N.log, or . for that folder"
                            .formatted(path));
        }
        requirePlain(path);
        String pattern = call + " " + NUMBERED.matcher(path).replaceAll("N");
        if (pattern.length() > LONGEST_NAME) {
            throw new IllegalArgumentException("a crash point has at most %s characters, not %s; end it with *"
                    .formatted(LONGEST_NAME, pattern.length()));
        }
        return pattern;
    }

    @Override
    public int compareTo(CrashPoint other) {
        return name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return name;
    }
}
