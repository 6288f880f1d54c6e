package io.ordeal.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ordeal.docker.engine.Polling;
import io.ordeal.nemesis.fault.ClockSkew;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.FaultEvidence;
import io.ordeal.nemesis.fault.Target;
import io.ordeal.nemesis.topology.NodeName;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Clock and disk faults in a container that has programs which the libraries reach, and others. */
@NeedsEngine
class SeveralProgramsIT {

    /** A static launcher starts a server that the libraries reach. A static server follows once there is a file {@code go}. */
    private static final String IMAGE = """
            FROM native AS program
            COPY server.c /
            RUN gcc -pthread -o /front server.c && mkdir /store \\
                && sed 's/(7000)/(7001)/; s/puts("serving")/creat("up", 0600)/' server.c | gcc -static -pthread -o /back -x c - \\
                && echo 'int main(int n, char **w) { return fork() ? wait(0) : execv(w[1], w + 1); }' \\
                  | gcc -include unistd.h -include sys/wait.h -static -o /launcher -x c -
            FROM ${BASE_IMAGE}
            COPY --from=program /front /back /launcher /
            RUN mkdir /store && chown 1000 /store
            EXPOSE 7000
            USER 1000
            WORKDIR /store
            VOLUME /store
            CMD ["sh", "-c", "(until [ -e go ]; do sleep 0.05; done; exec /back) & exec /launcher /front"]
            """;

    private static final String STATIC = " is linked statically, without a C library that can be replaced";
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Fault JUMP =
            new Fault.SkewClocks(Target.of(new NodeName("n1")), new ClockSkew.Jump(Duration.ofHours(1)));

    private final RealTimeline timeline = new RealTimeline();

    @Test
    void launcherIsNamedAndServerBehindAnotherIsRefused() {
        ForeignContainers foreign = ForeignContainers.begin(_ -> {});
        try (var preparation =
                        AttachedCluster.Preparation.begin(foreign.engine().client(), Map.of(), _ -> {});
                foreign) {
            var one = foreign.of("ordeal/test-several", IMAGE).start(1, preparation::apply);
            InetSocketAddress server = foreign.published(one.firstEntry().getValue());
            await(server, "", "up");
            try (AttachedCluster cluster = preparation.attach(one, timeline)) {
                assertThat(cluster.refusal(Fault.parse("disk one errors"))).isEmpty();
                FaultEvidence named = inject(cluster, JUMP);
                assertThat(named.tookEffect()).as("%s", named).isTrue();
                assertThat(named.facts().get("n1")).asString().endsWith("; not reached: launcher" + STATIC);
                inject(cluster, new Fault.ResetClocks());

                await(server, "add go", "1");
                await(server, "size up", "0");
                FaultEvidence refused = inject(cluster, JUMP);
                assertThat(refused.tookEffect()).isFalse();
                assertThat(refused.facts()).containsEntry("n1", "clocks cannot be skewed: back" + STATIC);
                assertThat(Long.parseLong(ForeignContainers.ask(server, "now")))
                        .isCloseTo(Instant.now().getEpochSecond(), within(60L));
            }
            try (AttachedCluster cluster = preparation.attach(one, timeline)) {
                assertThat(cluster.refusal(JUMP)).contains("clocks cannot be skewed: back" + STATIC);
                assertThat(cluster.refusal(Fault.parse("disk one errors")))
                        .contains("disks cannot fail: back" + STATIC);
            }
        }
    }

    private FaultEvidence inject(AttachedCluster cluster, Fault fault) {
        return timeline.await(LIMIT, done -> cluster.inject(fault, done));
    }

    private static void await(InetSocketAddress server, String question, String answer) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!ForeignContainers.ask(server, question).matches(answer)) {
            assertThat(System.nanoTime())
                    .as("time of the answer to %s", question)
                    .isLessThan(end);
            Polling.pause(Duration.ofMillis(20));
        }
    }
}
