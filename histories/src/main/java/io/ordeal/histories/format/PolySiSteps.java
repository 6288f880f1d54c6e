package io.ordeal.histories.format;

import static io.ordeal.histories.format.MalformedFileException.excerpt;

import io.ordeal.histories.format.SessionReader.Access;
import io.ordeal.histories.format.SessionReader.Recorded;
import io.ordeal.histories.op.Plain;
import java.io.EOFException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the text form of PolySI and Plume: a line {@code r(key,value,session,transaction)} or {@code w(…)} for each step. Transactions have the order of their
 * first steps.
 */
final class PolySiSteps {

    private static final Pattern BEGINNING = Pattern.compile("[rwRW]\\s*\\(\\s*-?[0-9]+\\s*,");
    private static final Pattern STEP = Pattern.compile(
            "([rwRW])\\s*\\(\\s*(-?[0-9]{1,20})\\s*,\\s*(-?[0-9]{1,20})\\s*,\\s*(-?[0-9]{1,18})\\s*,\\s*(-?[0-9]{1,18})\\s*\\)");

    /** Plume's number for all transactions that were aborted. */
    private static final long ABORTED = -1;

    /** PolySI's session that writes the initial 0 of each key. */
    private static final long INITIAL = -1;

    private final Source in;
    private final List<Recorded> transactions = new ArrayList<>();
    private final Map<Long, Recorded> byNumber = new HashMap<>();

    private PolySiSteps(Source in) {
        this.in = in;
    }

    /** Returns whether the first entry of a text, at {@code start}, is such a step. */
    static boolean isAt(String text, int start) {
        return BEGINNING.matcher(text).region(start, text.length()).lookingAt();
    }

    static List<Recorded> read(Source in) throws IOException {
        var steps = new PolySiSteps(in);
        AsciiSet blanks = AsciiSet.whitespaceAnd("");
        while (in.skipAll(blanks) != Source.END) {
            in.hold();
            while (in.peek() != Source.END && in.peek() != '\n' && in.peek() != '\r') {
                in.skip();
            }
            String line = in.text(0).strip();
            if (!line.startsWith("#") && !line.startsWith("//") && !line.startsWith("```")) {
                steps.add(line);
            }
            in.release();
        }
        in.hold();
        return steps.transactions;
    }

    private void add(String line) throws IOException {
        Matcher step = STEP.matcher(line);
        if (!step.matches()) {
            if (in.peek() == Source.END && !line.endsWith(")")) {
                throw new EOFException("the last step is incomplete");
            }
            throw in.malformed(
                    0,
                    "expected r(key,value,session,transaction) or w(…) with four whole numbers, not " + excerpt(line));
        }
        var access = new Access(step.group(1).equalsIgnoreCase("w"), number(step.group(2)), number(step.group(3)));
        long session = Long.parseLong(step.group(4));
        long number = Long.parseLong(step.group(5));
        if (session == INITIAL && access.writes() && Objects.equals(access.value(), 0L)) {
            return;
        }
        if (number == ABORTED) {
            transactions.add(new Recorded(session, List.of(access), false));
        } else {
            transaction(number, session).steps().add(access);
        }
    }

    private Recorded transaction(long number, long session) throws MalformedFileException {
        Recorded known = byNumber.get(number);
        if (known == null) {
            known = new Recorded(session, new ArrayList<>(), true);
            byNumber.put(number, known);
            transactions.add(known);
        } else if (known.session() != session) {
            throw in.malformed(
                    0,
                    "transaction %s is in session %s and in session %s; give each transaction a number of its own"
                            .formatted(number, known.session(), session));
        }
        return known;
    }

    private static Object number(String digits) {
        return Objects.requireNonNull(Plain.of(new BigInteger(digits)));
    }
}
