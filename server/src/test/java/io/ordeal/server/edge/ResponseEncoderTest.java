package io.ordeal.server.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseEncoderTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1994-11-06T08:49:37Z | Sun, 06 Nov 1994 08:49:37 GMT",
                "2026-09-30T00:00:00Z | Wed, 30 Sep 2026 00:00:00 GMT"
            })
    void datesHaveAFixedLength(Instant time, String header) {
        assertThat(ResponseEncoder.date(time.getEpochSecond())).isEqualTo(header);
    }
}
