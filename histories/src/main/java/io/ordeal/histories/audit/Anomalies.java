package io.ordeal.histories.audit;

import static java.util.stream.Collectors.joining;

import io.ordeal.histories.audit.AnomalyEvidence.Anomaly;
import io.ordeal.histories.op.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The anomalies that an audit has found so far, and what it has counted. */
public final class Anomalies {

    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final TreeMap<String, Long> kinds = new TreeMap<>();
    private final List<Anomaly> first = new ArrayList<>();
    private long total;

    /** @param cited the operations that the sentences rest on; the last one contradicts the others */
    public void add(String kind, String because, String however, Operation... cited) {
        total++;
        kinds.merge(kind, 1L, Long::sum);
        if (first.size() < AnomalyEvidence.MOST) {
            first.add(new Anomaly(kind, because, however, List.of(cited)));
        }
    }

    /**
     * Adds an anomaly that one operation shows.
     *
     * @param did what the process of {@code culprit} did, though it cannot be
     * @param others the operations that contradict it
     */
    public void add(String kind, String because, Operation culprit, String did, Operation... others) {
        Operation[] cited = Arrays.copyOf(others, others.length + 1);
        cited[others.length] = culprit;
        add(kind, because, "However, %s.".formatted(Phrases.did(culprit, did)), cited);
    }

    public boolean found() {
        return total > 0;
    }

    public void count(String name) {
        counts.merge(name, 1L, Long::sum);
    }

    public long counted(String name) {
        return counts.getOrDefault(name, 0L);
    }

    /**
     * Returns the finding: unknown if one of {@code needed} was never counted, so that the history could not show a violation.
     *
     * @param valid what holds if there is no anomaly
     */
    public Finding finding(String valid, String... needed) {
        var evidence = new AnomalyEvidence(counts, total, first);
        if (found()) {
            String numbers = kinds.entrySet().stream()
                    .map(kind -> Phrases.several(kind.getValue(), kind.getKey()))
                    .collect(joining(", "));
            return new Finding.Invalid(
                    numbers + ". " + withoutStop(first.getFirst().however()), evidence);
        }
        for (String name : needed) {
            if (counted(name) == 0) {
                return new Finding.Unknown("there is no " + name + ", so the history proves nothing", evidence);
            }
        }
        String numbers = counts.entrySet().stream().map(Anomalies::number).collect(joining(", "));
        return new Finding.Valid(valid + ": " + numbers, evidence);
    }

    private static String number(Map.Entry<String, Long> count) {
        return Phrases.several(count.getValue(), count.getKey());
    }

    private static String withoutStop(String sentence) {
        return sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    }
}
