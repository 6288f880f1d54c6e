package io.ordeal.histories.etcd;

import static java.util.stream.Collectors.joining;

import io.ordeal.histories.format.Edn;
import java.util.List;
import java.util.stream.Stream;

/** What a request asks of etcd. A single put or delete is a transaction with one step. */
sealed interface ReportCommand {

    /** Returns a noun phrase, such as {@code put of "a" = "1"}. */
    String text();

    /** A step of a transaction. */
    sealed interface Step {
        String text();
    }

    /**
     * A read of one key, or of the keys from {@code start} up to {@code end}.
     *
     * @param end empty for one key; a zero byte for no end
     * @param limit 0 for none
     * @param revision at which to read; 0 for the current one
     */
    record Range(String start, String end, long limit, boolean keysOnly, long revision) implements ReportCommand, Step {

        static final String NO_END = "\0";

        boolean has(String key) {
            if (end.isEmpty()) {
                return key.equals(start);
            }
            return KeyVersions.compare(key, start) >= 0 && (end.equals(NO_END) || KeyVersions.compare(key, end) < 0);
        }

        @Override
        public String text() {
            return (end.isEmpty() ? "read of " + Edn.text(start) : "list from " + Edn.text(start))
                    + (end.isEmpty() || end.equals(NO_END) ? "" : " to " + Edn.text(end))
                    + (limit > 0 ? " with limit " + limit : "")
                    + (revision > 0 ? " at revision " + revision : "");
        }
    }

    /**
     * A write of a key.
     *
     * @param value as {@link ReportReader} gives it
     * @param lease 0 for none
     */
    record Put(String key, String value, long lease) implements Step {
        @Override
        public String text() {
            return "put of " + Edn.text(key) + " = " + value + (lease == 0 ? "" : " with lease " + lease);
        }
    }

    /** A deletion of one key. */
    record Delete(String key) implements Step {
        @Override
        public String text() {
            return "delete of " + Edn.text(key);
        }
    }

    /** Compares the version of a key if {@code version} is positive, otherwise the revision of its last change. Both are 0 for a key that does not exist. */
    record Condition(String key, long revision, long version) {
        String text() {
            return Edn.text(key) + (version > 0 ? " has version " + version : " has revision " + revision);
        }
    }

    /** A transaction: the steps of {@code then} if all conditions hold, otherwise the others. */
    record Txn(List<Condition> conditions, List<Step> then, List<Step> otherwise) implements ReportCommand {

        List<Step> branch(boolean holds) {
            return holds ? then : otherwise;
        }

        Stream<Step> steps() {
            return Stream.concat(then.stream(), otherwise.stream());
        }

        @Override
        public String text() {
            if (conditions.isEmpty() && then.size() == 1) {
                return then.getFirst().text();
            }
            String condition = conditions.stream().map(Condition::text).collect(joining(" and ", "if ", ": "));
            return "transaction [%s%s%s]"
                    .formatted(
                            conditions.isEmpty() ? "" : condition,
                            text(then),
                            otherwise.isEmpty() ? "" : "; else " + text(otherwise));
        }

        private static String text(List<Step> steps) {
            return steps.stream().map(Step::text).collect(joining(", "));
        }
    }

    /** The grant of a lease; 0 if the client did not learn its id. */
    record Grant(long lease) implements ReportCommand {
        @Override
        public String text() {
            return "grant of lease " + lease;
        }
    }

    /** The end of a lease, which deletes its keys in one revision. */
    record Revoke(long lease) implements ReportCommand {
        @Override
        public String text() {
            return "revocation of lease " + lease;
        }
    }

    /** A compaction, after which earlier revisions cannot be read. */
    record Compact(long revision) implements ReportCommand {
        @Override
        public String text() {
            return "compaction at revision " + revision;
        }
    }

    /** A defragmentation, which must change nothing. */
    record Defragment() implements ReportCommand {
        @Override
        public String text() {
            return "defragmentation";
        }
    }
}
