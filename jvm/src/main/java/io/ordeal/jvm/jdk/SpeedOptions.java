package io.ordeal.jvm.jdk;

import java.util.List;

/** The options of a simulating JVM that change only how much time and memory it takes. */
final class SpeedOptions {

    static final List<String> ALL = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            // The JDK would keep every thread that has not ended, and killed ones never do.
            "-Djdk.trackAllThreads=false");

    private SpeedOptions() {}
}
