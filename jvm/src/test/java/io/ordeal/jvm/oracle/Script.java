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

    /** Draws a program. The subjects take turns, and one program in four mixes two. Exits miss most turns, because each needs a JVM. */
    static Script draw(long seed, List<String> subjects) {
        var dice = new Dice(seed);
        List<String> cheap = subjects.size() == 1
                ? subjects
                : subjects.stream().filter(not(ExitSubject.NAME::equals)).toList();
        String due = subjects.get(Math.floorMod(seed, subjects.size()));
        String first = cheap.contains(due) || seed / subjects.size() % 6 == 0 ? due : dice.among(cheap);
        String second = dice.oneIn(4) ? dice.among(cheap) : first;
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
