package io.ordeal.histories.etcd;

import java.util.List;

/**
 * Entries of a report that contradict each other.
 *
 * @param kind such as {@code wrong read}
 * @param because what must hold, as sentences
 * @param however what contradicts it, as a sentence
 * @param cited the entries that the sentences name; the last one contradicts the others
 * @param needsAll whether a request that the report lacks could explain it
 */
record ReportViolation(String kind, String because, String however, List<ReportEntry> cited, boolean needsAll) {

    /** Takes {@code because} and {@code however} without capital letters and full stops. */
    static ReportViolation of(String kind, String because, String however, ReportEntry... cited) {
        return new ReportViolation(
                kind,
                Character.toUpperCase(because.charAt(0)) + because.substring(1) + ".",
                "However, " + however + ".",
                List.of(cited),
                false);
    }

    /** Returns the same violation, which is one only if the report has all requests. */
    ReportViolation ifComplete() {
        return new ReportViolation(kind, because, however, cited, true);
    }
}
