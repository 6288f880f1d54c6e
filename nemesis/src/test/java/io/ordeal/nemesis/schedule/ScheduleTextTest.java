package io.ordeal.nemesis.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.nemesis.fault.Fault;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleTextTest {

    @Test
    void scheduleIsReadAsItWasWritten() {
        for (int seed = 0; seed < 200; seed++) {
            Schedule schedule = Schedule.draw(FaultPackages.ALL, Duration.ofSeconds(60), seed);
            assertThat(Schedule.parse(schedule.text())).isEqualTo(schedule);
        }
        assertThat(Schedule.parse(Schedule.NONE.text())).isEqualTo(Schedule.NONE);
    }

    @Test
    void lineHasATimeAndAFault() {
        var schedule = new Schedule(List.of(
                new ScheduledFault(Duration.ofMillis(1500), Fault.parse("kill leader")),
                new ScheduledFault(Duration.ofMillis(12_250), Fault.parse("start"))));
        assertThat(schedule.text()).isEqualTo("""
                # when, since the run began, and what
                      1.5s  kill leader
                    12.25s  start
                """);
    }

    @Test
    void linesMayBeInAnyOrderAndHaveComments() {
        assertThat(Schedule.parse("""

                # mine
                2m start   # at last
                250ms\tpartition  n1 n2 | n3
                """).faults())
                .containsExactly(
                        new ScheduledFault(Duration.ofMillis(250), Fault.parse("partition n1 n2 | n3")),
                        new ScheduledFault(Duration.ofMinutes(2), Fault.parse("start")));
    }

    @Test
    void lineEndingsTrailingSpacesAndCapitalsDoNotMatter() {
        Schedule schedule = Schedule.parse("1500ms kill leader\n1m30s start");
        assertThat(Schedule.parse("1500MS Kill leader  \r\n \t \r\n# x\r\n1M30S\tstart \t"))
                .isEqualTo(schedule);
        assertThat(Schedule.parse("1.5 kill leader\r90 start\r")).isEqualTo(schedule);
    }

    @Test
    void invalidLineIsReportedWithItsNumber() {
        rejects("1s kill leader\n\n2s explode\n", "line 3, '2s explode': unknown fault 'explode': must be one of");
        rejects("soon kill leader", "line 1, 'soon kill leader': \"soon\" is not a duration; use 250ms");
        rejects("# x\n-1s heal", "line 2, '-1s heal': \"-1s\" is not a duration");
        rejects("1s", "line 1, '1s': a line has a time and a fault");
        rejects("1s partition n1 | n1", "line 1, '1s partition n1 | n1': groups must not be empty");
        rejects("1s partition n1>n1", "a link connects two different nodes, not n1 with itself");
        rejects("1s partition n1>n2>n3", "'n1>n2>n3' is no link");
        rejects("1s partition n1 | two?", "'two?' is no node such as n2");
    }

    private static void rejects(String text, String message) {
        assertThatThrownBy(() -> Schedule.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
