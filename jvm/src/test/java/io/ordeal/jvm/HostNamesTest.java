package io.ordeal.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class HostNamesTest {

    /** The JDK answers for the name {@code localhost} itself where a resolver fails, but not for its address. */
    @Test
    void hostsHaveTheirNamesOutsideOfASimulation() throws UnknownHostException {
        assertThat(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}).getCanonicalHostName())
                .isNotEqualTo("127.0.0.1");
    }
}
