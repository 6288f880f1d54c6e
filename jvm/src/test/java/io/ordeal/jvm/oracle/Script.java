package io.ordeal.jvm.oracle;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A program. Each of its steps is the seed from which a subject draws it. A step that does not fit the state is left out, so any part of a program is a program, too.
 *
 * @param seed decides the simulation, and the subjects
 */
record Script(long seed, List<String> subjects, List<Long> steps) {

    /** Enough seeds for {@link Interpreter#STEPS} steps, although many do not fit. */
    private static final int DRAWS = 400;

    /** Draws a program. One in four mixes two subjects. Few are about exits, because each of those needs a JVM. */
    static Script draw(long seed, List<String> subjects) {
        var dice = new Dice(seed);
        List<String> allowed = seed % 7 == 0 || subjects.size() == 1
                ? subjects
                : subjects.stream().filter(not(ExitSubject.NAME::equals)).toList();
        String first = dice.among(allowed);
        String second = dice.oneIn(4) ? dice.among(allowed) : first;
        return new Script(
                seed,
                Stream.of(first, second).distinct().toList(),
                Stream.generate(() -> (long) dice.below(Integer.MAX_VALUE))
                        .limit(DRAWS)
                        .toList());
    }

    Script with(List<Long> others) {
        return new Script(seed, subjects, List.copyOf(others));
    }

    Script without(int from, int to) {
        var rest = new ArrayList<>(steps);
        rest.subList(from, to).clear();
        return with(rest);
    }

    static Script parse(String line) {
        String[] words = line.split(" ", -1);
        return new Script(
                Long.parseLong(words[0]),
                List.of(words[1].split(",", -1)),
                Stream.of(words).skip(2).map(Long::valueOf).toList());
    }

    /** Returns the line that {@link #parse} reads. */
    String format() {
        return seed + " " + String.join(",", subjects)
                + steps.stream().map(step -> " " + step).collect(joining());
    }
}
