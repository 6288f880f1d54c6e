package io.ordeal.histories.format;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives the clients of a file their process numbers. A client keeps the number that it has in the file, also as text or at the end of a name such as {@code c2}. */
final class ProcessNumbers {

    private static final Pattern LAST_NUMBER = Pattern.compile("(?<![0-9])[0-9]{1,18}$");

    private final Map<Object, Long> numbers = new HashMap<>();
    private final Map<Long, Object> clients = new HashMap<>();
    private long nextFree;

    /** Returns the number of a client: its own if no other client has that already, otherwise the lowest free one. */
    long of(Object client) {
        Long known = numbers.get(client);
        if (known != null) {
            return known;
        }
        long number = own(client);
        while (number < 0 || clients.containsKey(number)) {
            number = nextFree++;
        }
        numbers.put(client, number);
        clients.put(number, client);
        return number;
    }

    /** Returns -1 if the client has no number. */
    private static long own(Object client) {
        if (client instanceof Long number) {
            return number;
        }
        Matcher last = LAST_NUMBER.matcher(String.valueOf(EventFields.name(client)));
        return last.find() ? Long.parseLong(last.group()) : -1;
    }

    /** Returns the client that has a number, or the number if there is none. */
    Object client(long process) {
        return clients.getOrDefault(process, process);
    }

    boolean isEmpty() {
        return numbers.isEmpty();
    }
}
