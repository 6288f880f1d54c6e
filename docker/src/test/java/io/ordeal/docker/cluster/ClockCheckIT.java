package io.ordeal.docker.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.ordeal.docker.engine.Engine;
import io.ordeal.docker.image.ImageBuild;
import io.ordeal.docker.system.Image;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the clock faults of init with small programs. They run while an image is built, which fails if they do. So they are repeated
 * only when they or init have changed.
 */
@NeedsEngine
@Tag("control")
class ClockCheckIT {

    @Test
    void readingsWaitsAndTimersFollowTheClocksWithASharedAndAStaticCLibrary() {
        assertBuilds("ordeal/test-clock-check", """
                FROM native
                COPY clock-check.c /
                RUN gcc -o /shared clock-check.c && /shared /opt/ordeal/init
                RUN gcc -static -o /static clock-check.c && /static /opt/ordeal/init
                """, "clock-check.c");
    }

    @Test
    void evidenceNamesEachProcessAndASkewPassesToAnotherInit() {
        assertBuilds("ordeal/test-clock-evidence", """
                FROM native
                COPY clock-evidence.sh /
                RUN sh /clock-evidence.sh /opt/ordeal/init
                """, "clock-evidence.sh");
    }

    static void assertBuilds(String name, String dockerfile, String... sources) {
        var files = new TreeMap<String, Path>();
        for (String source : sources) {
            files.put(source, ForeignContainers.source(source));
        }
        try (Engine engine = Engine.connect()) {
            assertThatCode(() ->
                            ImageBuild.of(new Image(name, dockerfile, files)).provide(engine, System.out::println))
                    .doesNotThrowAnyException();
        }
    }
}
