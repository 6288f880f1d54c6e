package io.ordeal.harness.storefile;

import io.ordeal.nemesis.cluster.Wire.Reply;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognises the answers of a cluster that is not ready yet. This decides only how long Ordeal waits before a run, and never the
 * outcome of an operation.
 */
final class EarlyAnswers {

    /** Request Timeout, Misdirected Request, Too Early and Too Many Requests. */
    private static final List<Integer> STATUSES = List.of(408, 421, 425, 429);

    /** SQL states of connections, read-only servers, rollbacks, resources and servers that start or stop. */
    private static final Pattern STATES = Pattern.compile("(08|40|53|57)...|25006");

    private static final Pattern WORDS = Pattern.compile(
            "connect|refused|unavailable|unreachable|not (yet )?(ready|initiali[sz]ed|available)|time[d ]*out|deadline"
                    + "|start(ing|up)|initiali[sz]ing|loading|recovery|read.only|standby|try again|leader|quorum|\\belect"
                    + "|\\b(no|not)\\W?(the |a |writable ?)?(primary|master)|clusterdown|\\b50[234]\\b",
            Pattern.CASE_INSENSITIVE);

    private EarlyAnswers() {}

    static boolean isEarly(Reply reply) {
        return !(reply instanceof Reply.Answered answer)
                || answer.status() >= 500
                || STATUSES.contains(answer.status());
    }

    static boolean isEarly(SQLException error) {
        return error instanceof SQLTransientException
                || error instanceof SQLRecoverableException
                || STATES.matcher(String.valueOf(error.getSQLState())).matches()
                || (!String.valueOf(error.getSQLState()).startsWith("42")
                        && isEarly(String.valueOf(error.getMessage())));
    }

    /** Judges the message of an error by its words. */
    static boolean isEarly(String error) {
        return error.isBlank() || WORDS.matcher(error).find();
    }
}
