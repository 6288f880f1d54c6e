package io.ordeal.jvm.decision;

import java.io.Serializable;
import java.util.SortedMap;

/**
 * What a run has decided.
 *
 * @param marks one for each decision, as {@link Comparison} makes them; the last is for the end of the run
 * @param details of the earliest and the watched decisions, by their index
 * @param machineFiles files of the machine that were opened, such as {@code /dev/urandom}, with the index of the next decision
 * @param firstInJvm whether its JVM had not simulated anything before
 * @param failed whether the test has thrown something
 * @param lackedMemory whether the collector has cleared references, since the heap was about to run out
 */
public record Recording(
        long[] marks,
        SortedMap<Integer, DecisionDetails> details,
        SortedMap<String, Integer> machineFiles,
        boolean firstInJvm,
        boolean failed,
        boolean lackedMemory)
        implements Serializable {}
