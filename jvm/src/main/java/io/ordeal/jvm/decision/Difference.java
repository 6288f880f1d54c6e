package io.ordeal.jvm.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where two runs of a seed differ.
 *
 * @param indexes of the decisions that are worth showing, in their order; never empty
 * @param changesCourse whether the runs take different courses at the last of them; otherwise only clues differ
 */
public record Difference(Recording one, Recording other, List<Integer> indexes, boolean changesCourse) {
    private static final int MACHINE_FILES_SHOWN = 3;

    /** Returns the difference; empty if the runs are alike. The end of a run is a decision, so no run is a prefix of another. */
    public static Optional<Difference> of(Recording one, Recording other) {
        var comparison = new Comparison();
        var indexes = new ArrayList<Integer>();
        int common = Math.min(one.marks().length, other.marks().length);
        for (int i = 0; i < common && !comparison.courseDiffers(); i++) {
            if (comparison.isNewDifference(one.marks()[i], other.marks()[i])) {
                indexes.add(i);
            }
        }
        return indexes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Difference(one, other, List.copyOf(indexes), comparison.courseDiffers()));
    }

    /** Returns the share of the details and stacks that both runs have for these decisions, from 0 to 1. */
    public double completeness() {
        return indexes.stream()
                .flatMap(index -> Stream.of(one, other)
                        .map(run -> Optional.ofNullable(run.details().get(index))))
                .mapToDouble(
                        found -> found.map(it -> it.stack() == null ? 0.5 : 1).orElse(0.0))
                .average()
                .orElseThrow();
    }

    /** Returns what both runs did, in several lines. */
    public String text() {
        var lines = new ArrayList<String>();
        for (int index : indexes) {
            String start = lines.isEmpty()
                    ? "The first difference is"
                    : changesCourse && index == indexes.getLast() ? "The runs part at" : "Another difference is";
            var pair =
                    new DecisionPair(one.details().get(index), other.details().get(index));
            lines.add("%s decision %s%s".formatted(start, index + 1, pair.headline()));
            lines.addAll(pair.lines());
        }
        machineFiles().ifPresent(lines::add);
        if (one.lackedMemory() || other.lackedMemory()) {
            lines.add(
                    "A run was short of memory, so the garbage collector decided when to clear weak and soft references.");
        }
        return String.join("\n", lines);
    }

    private Optional<String> machineFiles() {
        List<String> latest = one.machineFiles().entrySet().stream()
                .filter(file -> file.getValue() <= indexes.getFirst())
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(MACHINE_FILES_SHOWN)
                .map(Map.Entry::getKey)
                .toList();
        return latest.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Before that, these files of the machine were opened, which the seed does not control: %s."
                                .formatted(String.join(", ", latest)));
    }
}
