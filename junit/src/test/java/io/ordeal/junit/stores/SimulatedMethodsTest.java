package io.ordeal.junit.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.junit.Ordeal;
import io.ordeal.jvm.Program;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What JUnit calls around a test, and with arguments, takes part in the simulation. */
class SimulatedMethodsTest {

    @RegisterExtension
    static final Ordeal STORE = Ordeal.processes(
            1, (_, _) -> Program.ofTest().main(TextServer.class).port(TextServer.PORT));

    private String value = "";

    private static String replace(String expected, String text) throws IOException {
        try (var client = new TextClient("n1", TextServer.PORT, TextClient.Flaw.NONE)) {
            return client.update("key", present -> present.equals(expected) ? text : present);
        }
    }

    @BeforeAll
    static void fill() throws IOException {
        replace("", "filled");
    }

    @BeforeEach
    void read() throws IOException {
        value = replace("filled", "read");
    }

    @AfterEach
    void check() throws IOException {
        assertThat(replace("tested", "checked")).isEqualTo("tested");
    }

    @RepeatedTest(2)
    void isPerformedSeveralTimes() throws IOException {
        assertThat(List.of(value, replace("read", "tested"))).containsExactly("filled", "read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "two"})
    void hasArguments(String argument) throws IOException {
        assertThat(argument).isIn("one", "two");
        assertThat(replace("read", "tested")).isEqualTo("read");
    }

    @Nested
    class Inner {

        @BeforeEach
        void readAgain() throws IOException {
            value += ", " + replace("read", "nested");
        }

        @AfterEach
        void finish() throws IOException {
            replace("nested", "tested");
        }

        @Test
        void hasTheMethodsOfBothClassesAroundIt() {
            assertThat(value).isEqualTo("filled, read");
        }
    }
}
