package io.ordeal.docker.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerProcessesTest {

    private static ContainerProcesses of(String lines) {
        return ContainerProcesses.parse(lines.replace("; ", "\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 0 9 GO -ld etcd; 7 1 2 REACHED - haproxy                                   | etcd is a Go program
            1 0 9 GO -l cache; 7 1 2 REACHED - haproxy                                   | cache is a Go program
            1 0 9 GO -ld etcd; 7 1 1 REACHED -d postgres                                 | etcd is a Go program
            1 0 1 STATIC - tini; 6 1 1 REACHED - nginx; 7 1 1 MUSL -l the store          | the store is built for musl
            1 0 1 REACHED - socat; 7 1 5 GO -p node                                      | node is a Go program
            1 0 1 REACHED - nginx; 7 1 5 GO -h vault                                     | vault is a Go program
            1 0 1 REACHED - nginx; 7 1 1 NOT_PRELOADED -ld postgres                      | postgres was started without
            1 0 1 REACHED - nginx; 9 0 1 REACHED - sh; 10 9 1 STATIC -l store            | store is linked statically
            """)
    void storeThatIsNotReachedIsNamed(String lines, String reason) {
        assertThat(of(lines).problem().orElseThrow()).startsWith(reason);
        assertThat(of(lines).clockProblem().orElseThrow()).startsWith(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 0 1 STATIC -p tini; 7 1 4 REACHED - redis                                  | tini
            1 0 5 GO -p launcher; 7 1 4 REACHED - redis                                  | launcher
            1 0 1 REACHED -d postgres; 7 1 5 GO -l exporter                              | exporter
            1 0 1 REACHED - redis; 7 1 1 STATIC -ld s6-log                               | s6-log
            1 0 1 REACHED - redis; 7 1 1 STATIC -p grep                                  | grep
            """)
    void helperThatIsNotReachedIsOnlyMentioned(String lines, String name) {
        assertThat(of(lines).clockProblem()).isEmpty();
        assertThat(of(lines).unreached().orElseThrow()).startsWith(name + " is ");
    }

    @Test
    void healthChecksAndStartingProgramsDoNotCount() {
        var processes =
                of("1 0 1 REACHED - redis; 5 1 1 NOT_PRELOADED - sleep; 8 0 1 NOT_PRELOADED - sh; 9 8 5 GO -p probe");
        assertThat(processes.problem()).isEmpty();
        assertThat(processes.unreached()).isEmpty();
    }

    @Test
    void programThatReadsClocksItselfStillHasDiskFaults() {
        var processes = of("1 0 1 OWN_CLOCK -ld store");
        assertThat(processes.problem()).isEmpty();
        assertThat(processes.clockProblem()).contains("store asks the kernel for the time without the C library");
    }
}
