package io.ordeal.histories.etcd;

import io.ordeal.histories.audit.OperationTime;
import io.ordeal.histories.etcd.ReportCommand.Delete;
import io.ordeal.histories.etcd.ReportCommand.Put;
import io.ordeal.histories.etcd.ReportCommand.Range;
import io.ordeal.histories.etcd.ReportCommand.Revoke;
import io.ordeal.histories.etcd.ReportCommand.Step;
import io.ordeal.histories.etcd.ReportCommand.Txn;
import io.ordeal.histories.format.Edn;
import java.util.List;
import java.util.Locale;

/**
 * A request of a client, with its answer.
 *
 * @param number its position among all requests of the report
 * @param place its file and line
 * @param revision in the header of the answer
 * @param holds whether the conditions of a transaction held
 * @param results one for a read, and one for each step of a transaction
 * @param error empty if it was answered
 */
record ReportRequest(
        int number,
        String place,
        long client,
        long call,
        long end,
        ReportCommand command,
        Status status,
        long revision,
        boolean holds,
        List<Result> results,
        String error)
        implements ReportEntry {

    /** How a request ended. */
    enum Status {
        ANSWERED,
        /** It may take effect at any time after its call, or never. */
        UNKNOWN,
        /** Refused, because its revision had been compacted. */
        COMPACTED,
        /** Refused, because its revision did not exist yet. */
        FUTURE,
        /** Refused for another reason. */
        REFUSED
    }

    /**
     * A key with its value.
     *
     * @param revision of its last change
     * @param version the number of puts since it was created; 0 in reports of early releases
     */
    record Stored(String key, String value, long revision, long version) {
        String text() {
            return "%s = %s (revision %s%s)"
                    .formatted(Edn.text(key), value, revision, version == 0 ? "" : ", version " + version);
        }

        /** Returns whether this, as a client saw it, is {@code actual}. */
        boolean shows(Stored actual, boolean keysOnly) {
            return revision == actual.revision
                    && (version == 0 || version == actual.version)
                    && value.equals(keysOnly ? ReportReader.EMPTY : actual.value);
        }
    }

    /**
     * The result of a step.
     *
     * @param count of all keys in the range, also beyond the limit; or of the deleted keys
     */
    record Result(List<Stored> found, long count) {}

    /** Returns whether it is an answered transaction that changed a key, and so made its revision. */
    boolean wrote() {
        if (status != Status.ANSWERED || !(command instanceof Txn txn)) {
            return false;
        }
        List<Step> steps = txn.branch(holds);
        for (int i = 0; i < Math.min(steps.size(), results.size()); i++) {
            if (steps.get(i) instanceof Put
                    || (steps.get(i) instanceof Delete && results.get(i).count() > 0)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether its command can change a key. */
    boolean canWrite() {
        return command instanceof Revoke
                || (command instanceof Txn txn && txn.steps().anyMatch(step -> !(step instanceof Range)));
    }

    /** Returns whether it has a revision that tells its place among the others. */
    boolean hasRevision() {
        return status == Status.ANSWERED && hasRevision(command);
    }

    /** Compactions and defragmentations answer with the revision of one member, which may lag. */
    static boolean hasRevision(ReportCommand command) {
        return !(command instanceof ReportCommand.Compact || command instanceof ReportCommand.Defragment);
    }

    @Override
    public String text() {
        String when = status == Status.UNKNOWN
                ? "at %s, outcome unknown".formatted(seconds(call))
                : "from %s to %s".formatted(seconds(call), seconds(end));
        return "the %s (%s, %s%s)"
                .formatted(command.text(), place, when, error.isEmpty() ? "" : ": " + OperationTime.shortened(error));
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.6f s", nanos / 1e9);
    }
}
