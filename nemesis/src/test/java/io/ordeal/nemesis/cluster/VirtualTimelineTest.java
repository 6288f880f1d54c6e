package io.ordeal.nemesis.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class VirtualTimelineTest {

    private final VirtualTimeline timeline = new VirtualTimeline();
    private final List<String> done = new ArrayList<>();

    @Test
    void timeJumpsFromActionToAction() {
        timeline.schedule(Duration.ofDays(365), () -> done.add("a year later"));
        timeline.runUntil(() -> !done.isEmpty());
        assertThat(timeline.nanos()).isEqualTo(Duration.ofDays(365).toNanos());
    }

    @Test
    void actionsDueAtTheSameTimeRunInTheOrderOfScheduling() {
        timeline.schedule(Duration.ofMillis(1), () -> done.add("first"));
        timeline.schedule(Duration.ofMillis(1), () -> done.add("second"));
        timeline.schedule(Duration.ZERO, () -> timeline.schedule(Duration.ofMillis(1), () -> done.add("third")));
        timeline.runUntil(() -> done.size() == 3);
        assertThat(done).containsExactly("first", "second", "third");
    }

    @Test
    void cancelledActionDoesNotRun() {
        var never = timeline.schedule(Duration.ofMillis(1), () -> done.add("never"));
        timeline.execute(never::cancel);
        timeline.schedule(Duration.ofMillis(2), () -> done.add("this"));
        timeline.runUntil(() -> !done.isEmpty());
        assertThat(done).containsExactly("this");
    }

    @Test
    void waitingWithoutScheduledActionsFails() {
        assertThatThrownBy(() -> timeline.runUntil(() -> false)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void actionsRunInOrderWhicheverAreCancelled() {
        var random = new SplittableRandom(1);
        var timeline = new VirtualTimeline();
        var expected = new TreeSet<Long>();
        var seen = new ArrayList<Long>();
        var scheduled = new TreeMap<Long, Timeline.Cancellable>();
        for (int number = 0; number < 1000; number++) {
            int millis = random.nextInt(50);
            long order = millis * 1000L + number;
            expected.add(order);
            scheduled.put(order, timeline.schedule(Duration.ofMillis(millis), () -> seen.add(order)));
            var cancelled = scheduled.ceilingEntry(random.nextLong(100_000));
            if (cancelled != null) {
                cancelled.getValue().cancel();
                expected.remove(cancelled.getKey());
            }
        }
        timeline.runUntil(() -> seen.size() == expected.size());
        assertThat(seen).containsExactlyElementsOf(expected);
        assertThat(timeline.step()).isFalse();
    }
}
