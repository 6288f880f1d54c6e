package io.ordeal.harness.workload;

import static io.ordeal.histories.op.Outcome.FAIL;
import static io.ordeal.histories.op.Outcome.INFO;
import static io.ordeal.histories.op.Outcome.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.generate.Context;
import io.ordeal.harness.generate.Generator;
import io.ordeal.harness.generate.Next;
import io.ordeal.harness.generate.ThreadSet;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.histories.op.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AbandonedLocksTest {

    private final List<Event> events = new ArrayList<>();

    private void add(long process, String f, String lock, Outcome outcome) {
        Object value = new KeyedValue(lock, null).pair();
        events.add(new Invocation(events.size(), 0, process, f, value));
        events.add(new Completion(events.size(), 0, process, outcome, f, value, Optional.empty()));
    }

    private Optional<String> cause() {
        var locks = new AbandonedLocks();
        events.forEach(locks::follow);
        return locks.of("a").map(AbandonedLocks.Cause::text);
    }

    @Test
    void acquireWithoutAnAnswerMayHoldALockUntilThatIsBroken() {
        add(1, "acquire", "a", INFO);
        add(2, "acquire", "a", OK);
        add(2, "release", "a", OK);
        assertThat(cause())
                .contains("a may still be held by the acquire of process 1 at 0.000 s (event 0), which had no answer");
        add(2, "break", "a", OK);
        assertThat(cause()).isEmpty();
    }

    @Test
    void failedReleaseLeavesALockTakenUntilAnotherClientGetsIt() {
        add(1, "acquire", "a", OK);
        assertThat(cause()).isEmpty();
        add(1, "release", "a", FAIL);
        assertThat(cause()).get().asString().endsWith("whose release failed");
        add(2, "acquire", "a", OK);
        assertThat(cause()).isEmpty();
    }

    @Test
    void recoveryReleasesWhatClientsHaveAndBreaksTheRest() {
        add(0, "acquire", "mutex-0", OK);
        add(1, "acquire", "mutex-1", INFO);
        Generator recovery = new MutexWorkload(Optional.empty(), false, true)
                .recovery(TestPlan.builder().keys(3).concurrency(1).build());
        for (Event event : events) {
            recovery = recovery.after(event);
        }
        var idle = new Context(0, new long[] {0}, ThreadSet.upTo(1), ThreadSet.upTo(1), 1);
        var performed = new ArrayList<String>();
        while (performed.size() < 3 && recovery.next(idle) instanceof Next.Emit(var op, Generator rest)) {
            String lock = KeyedValue.of(op.value()).key();
            performed.add(op.f() + " " + lock);
            add(0, op.f(), lock, OK);
            recovery = rest.update(idle, events.get(events.size() - 2)).update(idle, events.getLast());
        }
        assertThat(performed).containsExactly("release mutex-0", "break mutex-1", "acquire mutex-0");
    }
}
