package io.ordeal.lab.bugs;

import io.ordeal.server.keys.EventHistory;
import io.ordeal.server.keys.KeySpace;
import io.ordeal.server.node.StateMachine;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import net.bytebuddy.asm.Advice;

/** The keys of each server before its last entry was applied, and their events. */
public record EarlierState(KeySpace keys, EventHistory history) {

    public static final Map<StateMachine, EarlierState> ALL = Collections.synchronizedMap(new WeakHashMap<>());

    public static EarlierState of(StateMachine machine) {
        return new EarlierState(machine.keys(), machine.history());
    }

    static final class Remembered {
        @Advice.OnMethodEnter
        static void enter(@Advice.This StateMachine machine) {
            ALL.put(machine, of(machine));
        }
    }

    /** The method sees the earlier state. */
    @SuppressWarnings("UnusedVariable") // What advice assigns to its parameters, the instrumented method reads.
    static final class Used {
        @Advice.OnMethodEnter
        static EarlierState enter(
                @Advice.This StateMachine machine,
                @Advice.FieldValue(value = "keys", readOnly = false) KeySpace keys,
                @Advice.FieldValue(value = "history", readOnly = false) EventHistory history) {
            EarlierState now = EarlierState.of(machine);
            EarlierState before = ALL.getOrDefault(machine, now);
            keys = before.keys();
            history = before.history();
            return now;
        }

        @Advice.OnMethodExit
        static void exit(
                @Advice.Enter EarlierState now,
                @Advice.FieldValue(value = "keys", readOnly = false) KeySpace keys,
                @Advice.FieldValue(value = "history", readOnly = false) EventHistory history) {
            keys = now.keys();
            history = now.history();
        }
    }
}
