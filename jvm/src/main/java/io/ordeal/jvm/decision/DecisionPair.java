package io.ordeal.jvm.decision;

import io.ordeal.jvm.decision.Activity.Output;
import io.ordeal.jvm.decision.Activity.Resumes;
import io.ordeal.jvm.decision.Activity.Stops;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Puts into words what two runs did at a decision at which they differ. A decision is null if its details were not recorded. */
record DecisionPair(@Nullable DecisionDetails one, @Nullable DecisionDetails other) {
    private static final int FRAMES_SHOWN = 12;
    private static final String OWN_FRAMES = "io.ordeal.jvm.";
    private static final Pattern OF_JDK = Pattern.compile("^(java|javax|jdk|sun)[.]");

    /** Returns the time and the kind of the difference, as the rest of a sentence. */
    String headline() {
        DecisionDetails known = one == null ? other : one;
        if (known == null) {
            return ". Neither run has recorded its details.";
        }
        String what = one == null || other == null ? "only one run has recorded its details." : contrast(one, other);
        return ", after %s ms: %s".formatted(known.nanos() / 1_000_000, what);
    }

    private static String contrast(DecisionDetails one, DecisionDetails other) {
        if (one.activity() instanceof Resumes first && other.activity() instanceof Resumes second) {
            return !one.actor().equals(other.actor())
                    ? "another thread goes on."
                    : one.actor() + (first.equals(second) ? " goes on at another time." : " has another thread ID.");
        }
        if (!one.actor().equals(other.actor())) {
            return "another thread or process acts.";
        }
        if (one.activity() instanceof Stops first
                && other.activity() instanceof Stops second
                && !first.equals(second)) {
            return one.actor() + " " + contrast(first, second);
        }
        if (one.activity() instanceof Output first
                && other.activity() instanceof Output second
                && first.target().equals(second.target())) {
            int position = Arrays.mismatch(first.bytes(), second.bytes());
            if (position >= 0) {
                return "%s %s other bytes, from the mark >> on.".formatted(one.actor(), first.verb());
            }
        }
        return one.actor()
                + (one.text().equals(other.text())
                        ? " takes another time, since it reads the clock more often in one run."
                        : " does something else.");
    }

    private static String contrast(Stops one, Stops other) {
        if (one.steps() != other.steps()) {
            return "takes another path through its code since it last waited.";
        }
        return one.timeout() != other.timeout()
                ? "waits for another length of time."
                : "starts or wakes other threads.";
    }

    /** Returns what each run did, and where. */
    List<String> lines() {
        var lines = new ArrayList<String>();
        List<String> first = frames(one);
        List<String> second = frames(other);
        boolean samePlace = first.equals(second);
        lines.add("  one run:   " + describe(one, other));
        if (!samePlace) {
            lines.addAll(first);
        }
        lines.add("  other run: " + describe(other, one));
        if (samePlace && !second.isEmpty()) {
            lines.add("  both runs are");
        }
        lines.addAll(second);
        return lines;
    }

    private static String describe(@Nullable DecisionDetails own, @Nullable DecisionDetails opposite) {
        if (own == null) {
            return "not recorded";
        }
        String text = own.text();
        if (opposite != null
                && own.activity() instanceof Output first
                && opposite.activity() instanceof Output second) {
            text = first.around(Math.max(0, Arrays.mismatch(first.bytes(), second.bytes())));
        }
        boolean sameActor = opposite != null && opposite.actor().equals(own.actor());
        boolean sameTime = opposite == null || opposite.nanos() == own.nanos();
        return (sameTime ? "" : "after " + Activity.millis(own.nanos()) + ", ")
                + (sameActor ? "" : own.actor() + " ")
                + text;
    }

    /** Returns the frames of the program, with the one method of the JDK that it has called. */
    private static List<String> frames(@Nullable DecisionDetails decision) {
        if (decision == null || decision.stack() == null) {
            return List.of();
        }
        List<StackTraceElement> stack =
                decision.stack().stream().filter(frame -> !isOwn(frame)).toList();
        long ofJdk = stack.stream()
                .takeWhile(frame -> OF_JDK.matcher(frame.getClassName()).find())
                .count();
        return stack.stream()
                .skip(ofJdk == stack.size() ? 0 : Math.max(0, ofJdk - 1))
                .limit(FRAMES_SHOWN)
                .map(frame -> "      at %s.%s(%s:%s)"
                        .formatted(
                                frame.getClassName(),
                                frame.getMethodName(),
                                frame.getFileName(),
                                frame.getLineNumber()))
                .toList();
    }

    /** Whether a frame is in a package below that of the module, where the simulation itself is. */
    private static boolean isOwn(StackTraceElement frame) {
        return frame.getClassName().startsWith(OWN_FRAMES)
                && frame.getClassName().indexOf('.', OWN_FRAMES.length()) > 0;
    }
}
