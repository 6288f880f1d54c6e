package io.ordeal.jvm.oracle;

import java.util.List;
import java.util.stream.IntStream;

/** The traces of one program on the real JDK and in the simulation. */
record Comparison(Script script, List<String> real, List<String> simulated) {

    /** Returns how many steps at the start are the same. */
    int same() {
        return (int) IntStream.range(0, Math.min(real.size(), simulated.size()))
                .takeWhile(i -> real.get(i).equals(simulated.get(i)))
                .count();
    }

    /** Whether the subject has drawn a step that does not end on the real JDK. */
    boolean hangs() {
        return !real.isEmpty() && real.getLast().endsWith(Actor.HANGS);
    }

    boolean endsSimulation() {
        return !simulated.isEmpty() && simulated.getLast().startsWith(SimulatedJdk.FAILS);
    }

    boolean isAllowed() {
        return !real.equals(simulated) && AllowedDifference.allows(line(simulated, same()));
    }

    boolean fails() {
        return hangs() || (!real.equals(simulated) && !isAllowed());
    }

    /** Returns the index of the first step that differs or hangs. */
    int failure() {
        return hangs() ? Math.min(same(), real.size() - 1) : same();
    }

    /** Returns the same text for most failures that have one cause. */
    String kind() {
        return (line(real, failure()) + line(simulated, failure())).replaceAll("\\([^()]*\\)|[-0-9]+|(?s)\n.*", "");
    }

    private static String line(List<String> trace, int index) {
        return index < trace.size() ? trace.get(index).replaceFirst("[0-9]+ ", "") : "(ends)";
    }

    String describe() {
        var text = new StringBuilder("seed %s, of %s:\n".formatted(script.seed(), script.subjects()));
        for (int i = 0; i < failure(); i++) {
            text.append("             ").append(line(real, i)).append('\n');
        }
        text.append("  real:      ").append(line(real, failure())).append('\n');
        text.append("  simulated: ").append(line(simulated, failure())).append('\n');
        if (simulated.size() > failure() + 1 && simulated.getLast().startsWith("0 ")) {
            text.append("  at last:   ")
                    .append(line(simulated, simulated.size() - 1))
                    .append('\n');
        }
        return text.toString();
    }
}
