package io.ordeal.docker.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.ordeal.docker.engine.Engine;
import io.ordeal.docker.image.ImageBuild;
import io.ordeal.docker.system.Image;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests the clock library with C programs. Breaks it by hand, and sees that {@code clock-check.c} or {@code late-waits.c} notices;
 * and counts how often it wakes threads.
 */
@NeedsEngine
class ClockCheckIT {

    /**
     * Links the library without one of its functions at a time. The build fails if the checks do not name that one, or others than
     * those that need it. A wait that lasts too long on a busy machine may hide a fault, so that it has several attempts. All is
     * repeated only when the programs have changed.
     */
    private static final String DOCKERFILE = """
            FROM native AS broken
            WORKDIR /broken
            COPY late-waits.c /native/
            RUN for part in shim waits conditions timers; do gcc -O2 -fPIC -c /native/clock-$part.c || exit 1; done; \\
                gcc -O2 -shared -o whole.so *.o -ldl || exit 1; \\
                cp /opt/ordeal/clock-check /opt/ordeal/clock-control . ; ./clock-control /broken/page make; \\
                mkdir late; gcc -pthread -o late/clock-check /native/late-waits.c || exit 1; \\
                gcc -shared -fPIC -DLATE=300 -o late/waits.so /native/late-waits.c -ldl || exit 1; \\
                echo 'ORDEAL_CLOCK=/broken/page LD_PRELOAD="$PWD/$1.so $PWD/late/waits.so" late/clock-check' >late/check; \\
                printf '%s\\n' \\
                  'echo "{ local: $1; };" >$1.map' \\
                  'gcc -shared -Wl,--version-script=$1.map -o $1.so *.o -ldl || exit 255' \\
                  'for attempt in 1 2 3 4 5 6; do' \\
                  '  ./clock-check $PWD/$1.so >$1.txt && sh late/check $1 >>$1.txt; grep -q "^$1 " $1.txt && break' \\
                  'done' \\
                  'grep -q "^$1 " $1.txt && [ $(wc -l <$1.txt) -le 6 ] || { echo "without $1: $(cat $1.txt)"; exit 1; }' >try; \\
                objdump -T /opt/ordeal/clock-shim.so | awk '/ g .* Base /{print $NF}' | grep -Ev '^(listen|timer_delete)$' >functions; \\
                [ $(wc -l <functions) -gt 45 ] && xargs -n 1 -P 8 sh try <functions && \\
                { [ -z "$(sh late/check whole)" ] || [ -z "$(sh late/check whole | tee /dev/stderr)" ]; }
            FROM ${BASE_IMAGE}
            COPY --from=broken /broken/functions /
            """;

    /** The build fails if {@code waiting-threads.c} does. The library works only in a program of this name. */
    private static final String WAITING = """
            FROM native
            COPY waiting-threads.c /
            RUN gcc -pthread -o /clock-check /waiting-threads.c -lrt && /opt/ordeal/clock-control /page make \\
                && ORDEAL_CLOCK=/page LD_PRELOAD=/opt/ordeal/clock-shim.so /clock-check /opt/ordeal/clock-control
            """;

    @Test
    void eachFunctionThatIsLeftOutIsNamed() {
        assertBuilds("ordeal/test-broken-clock", DOCKERFILE, "late-waits.c");
    }

    @Test
    void waitingThreadsWakeUpOnceASecondBeforeDuringAndAfterFaults() {
        assertBuilds("ordeal/test-waiting-threads", WAITING, "waiting-threads.c");
    }

    private static void assertBuilds(String name, String dockerfile, String program) {
        try (Engine engine = Engine.connect()) {
            var image = new Image(name, dockerfile, new TreeMap<>(Map.of(program, ForeignContainers.source(program))));
            assertThatCode(() -> ImageBuild.of(image).provide(engine, System.out::println))
                    .doesNotThrowAnyException();
        }
    }
}
