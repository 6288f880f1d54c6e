package io.ordeal.jvm.oracle;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a program. The same code does that on the real JDK and in the simulation. */
public final class Interpreter {

    static final int STEPS = 30;

    /** Separates the text of a step from its result. */
    static final String ARROW = " -> ";

    private final Script script;
    private final Scene scene;
    private final List<String> trace;
    private final List<Subject> subjects = new ArrayList<>();

    private Interpreter(Script script, Path folder, List<String> trace) {
        this.script = script;
        this.scene = new Scene(folder);
        this.trace = trace;
    }

    /**
     * Runs a program on a new platform thread. The parameters have types of the JDK, because a simulation loads this class again.
     *
     * @param trace receives a line for each step: its seed, its text and its result. It must be safe for several threads.
     */
    public static void run(String script, Path folder, List<String> trace) throws InterruptedException {
        var interpreter = new Interpreter(Script.parse(script), folder, trace);
        Thread thread = Thread.ofPlatform().name("program").daemon().start(interpreter::perform);
        if (!thread.join(Actor.PATIENCE.multipliedBy(2))) {
            trace.add("0 the program" + ARROW + Actor.HANGS);
        }
    }

    private void perform() {
        try {
            try {
                for (String name : script.subjects()) {
                    subjects.add(Subjects.create(name, scene));
                }
                performSteps();
            } finally {
                scene.close();
                for (Subject subject : subjects) {
                    subject.close();
                }
            }
        } catch (Exception | LinkageError e) {
            trace.add("0 the subject fails with " + e + " at " + List.of(e.getStackTrace()) + ARROW + Actor.HANGS);
        }
    }

    private void performSteps() {
        for (long seed : script.steps()) {
            var dice = new Dice(seed);
            Step step = dice.among(subjects).draw(dice);
            if (step != null) {
                String start = seed + " " + step.text() + ARROW;
                int index = trace.size();
                trace.add(start + Actor.HANGS);
                String line = start + step.perform().replaceAll("\\R", " ");
                trace.set(index, line);
                if (line.endsWith(Actor.HANGS) || trace.size() >= STEPS) {
                    return;
                }
            }
        }
    }
}
