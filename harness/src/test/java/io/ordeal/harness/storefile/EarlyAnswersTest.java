package io.ordeal.harness.storefile;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class EarlyAnswersTest {

    /** A proxy that has just started sends clients to replicas too. PostgreSQL then uses the state of unsupported features. */
    @Test
    void refusalOfAStandbyIsEarlyButThatOfAFeatureIsNot() {
        assertThat(isEarly("ERROR: cannot use serializable mode in a hot standby"))
                .isTrue();
        assertThat(isEarly("ERROR: cannot use subquery in check constraint")).isFalse();
    }

    private static boolean isEarly(String message) {
        return EarlyAnswers.isEarly(new SQLException(message, "0A000"));
    }
}
