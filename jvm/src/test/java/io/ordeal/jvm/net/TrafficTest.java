package io.ordeal.jvm.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficTest {

    private static final long MILLISECOND = 1_000_000;
    private static final List<String> HOSTS = List.of("n1", "n2", "n3");

    @Test
    void busiestHostHasClearlySentTheMostInTheLastMoments() {
        var traffic = new Traffic();
        assertThat(traffic.busiest(HOSTS, 0)).isEmpty();

        traffic.add("n2", 1000, 200 * MILLISECOND);
        traffic.add("n1", 100, 300 * MILLISECOND);
        traffic.add("n3", 110, 300 * MILLISECOND);
        assertThat(traffic.busiest(HOSTS, 400 * MILLISECOND)).contains("n2");
        assertThat(traffic.busiest(List.of("n1", "n3"), 400 * MILLISECOND)).isEmpty();

        traffic.add("n1", 500, 600 * MILLISECOND);
        assertThat(traffic.busiest(HOSTS, 600 * MILLISECOND)).contains("n1");
        assertThat(traffic.busiest(HOSTS, 2000 * MILLISECOND)).isEmpty();
    }
}
