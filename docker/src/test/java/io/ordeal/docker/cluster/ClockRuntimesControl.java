package io.ordeal.docker.cluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Does what {@link ClockCheckIT} does, for programs whose compilers take long to install. */
@NeedsEngine
@Tag("nightly")
class ClockRuntimesControl {

    @Test
    void readingsWaitsAndTimersFollowTheClocksWithMusl() {
        ClockCheckIT.assertBuilds("ordeal/test-clock-musl", """
                FROM ${BASE_IMAGE}
                RUN apt-get update && apt-get install -y --no-install-recommends gcc musl-tools && rm -rf /var/lib/apt/lists/*
                COPY --from=native /opt/ordeal/init /
                COPY clock-check.c /
                RUN musl-gcc -o /shared clock-check.c && /shared /init
                RUN musl-gcc -static -o /static clock-check.c && /static /init
                """, "clock-check.c");
    }

    @Test
    void readingsAndTimersFollowTheClocksInGo() {
        ClockCheckIT.assertBuilds("ordeal/test-clock-go", """
                FROM ${BASE_IMAGE}
                RUN apt-get update && apt-get install -y --no-install-recommends golang-1.19-go && rm -rf /var/lib/apt/lists/*
                COPY clock-check.go clock-check-go.sh /
                RUN CGO_ENABLED=0 /usr/lib/go-1.19/bin/go build -o /sleeper /clock-check.go
                COPY --from=native /opt/ordeal/init /
                RUN sh /clock-check-go.sh /init /sleeper
                """, "clock-check.go", "clock-check-go.sh");
    }
}
