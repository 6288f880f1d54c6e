package io.ordeal.nemesis.cluster;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An event that a node has written to its event log, {@code events.jsonl}: a flat JSON object on a line of its own.
 *
 * @param fields strings, as they are between their quotes, and numbers as {@link Long}
 * @param isWhole false for a line of something else, or one that was cut off when the node was killed
 */
public record NodeEvent(SortedMap<String, Object> fields, boolean isWhole) {

    private static final int MOST_DIGITS = 18;

    public NodeEvent {
        fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
    }

    /** Reads a line, or as many fields as there are of one that was cut off. */
    public static NodeEvent parse(String line) {
        var fields = new TreeMap<String, Object>();
        // Only the first field begins with a brace: a line that was cut off runs into the first one after the next
        // start.
        int end = readField(line, 0, '{', fields);
        int next = end;
        while (next > 0) {
            end = next;
            next = readField(line, end, ',', fields);
        }
        boolean whole = line.substring(Math.max(0, end)).strip().equals("}")
                && fields.get("node") instanceof String
                && fields.get("nanos") instanceof Long
                && fields.get("term") instanceof Long
                && fields.get("event") instanceof String;
        return new NodeEvent(fields, whole);
    }

    /** Reads {@code "name":value} after the character {@code before}. Returns the position after it; -1 if it is not there or cut off. */
    private static int readField(String line, int from, char before, SortedMap<String, Object> fields) {
        if (!line.startsWith("\"", from + 1) || line.charAt(from) != before) {
            return -1;
        }
        int nameEnd = line.indexOf('"', from + 2);
        if (nameEnd < 0 || !line.startsWith(":", nameEnd + 1)) {
            return -1;
        }
        int value = nameEnd + 2;
        boolean text = line.startsWith("\"", value);
        int end = text ? endOfText(line, value + 1) : endOfNumber(line, value);
        if (end < 0) {
            return -1;
        }
        String name = line.substring(from + 2, nameEnd);
        fields.put(name, text ? line.substring(value + 1, end) : (Object) Long.valueOf(line.substring(value, end)));
        return text ? end + 1 : end;
    }

    /** Returns the position of the closing quote; -1 if there is none. */
    private static int endOfText(String line, int from) {
        int at = from;
        while (at < line.length() && line.charAt(at) != '"') {
            at += line.charAt(at) == '\\' ? 2 : 1;
        }
        return at < line.length() ? at : -1;
    }

    /** Returns the position after the last digit. -1 if nothing follows: then further digits may have been cut off. */
    private static int endOfNumber(String line, int from) {
        int digits = line.startsWith("-", from) ? from + 1 : from;
        int at = digits;
        while (at < line.length() && line.charAt(at) >= '0' && line.charAt(at) <= '9') {
            at++;
        }
        boolean isNumber = at > digits && at - digits <= MOST_DIGITS;
        return isNumber && (line.startsWith(",", at) || line.startsWith("}", at)) ? at : -1;
    }

    /** Returns the id of the node. */
    public String node() {
        return text("node");
    }

    /** Returns the node's monotonic clock, in nanoseconds. */
    public long nanos() {
        return number("nanos");
    }

    /** Returns the term that the node was in. */
    public long term() {
        return number("term");
    }

    /** Returns the kind of event, such as {@code role} or {@code vote}. */
    public String event() {
        return text("event");
    }

    public boolean is(String event) {
        return event().equals(event);
    }

    /** Whether the node has taken this role, such as {@code leader}. */
    public boolean isChangeTo(String role) {
        return is("role") && text("to").equals(role);
    }

    /** Returns the text of a field; empty if there is none. */
    public String text(String field) {
        return fields.get(field) instanceof String text ? text : "";
    }

    /** Returns the number in a field; 0 if there is none. */
    public long number(String field) {
        return fields.get(field) instanceof Long number ? number : 0;
    }
}
