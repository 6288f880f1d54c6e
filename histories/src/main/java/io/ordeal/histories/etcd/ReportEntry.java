package io.ordeal.histories.etcd;

/** A request or a response of a watch: what an explanation can cite. Times are nanoseconds of the test's clock. */
sealed interface ReportEntry permits ReportRequest, ReportWatch.Response {

    /** The end of an entry whose time is not known. */
    long NEVER = Long.MAX_VALUE;

    /** Returns the time by which all that the entry shows had happened. */
    long end();

    /** Returns a noun phrase with the file, the line and the time. */
    String text();
}
