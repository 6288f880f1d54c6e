package io.ordeal.junit.published;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PublishedBugsTest {

    @Test
    void bugsAreNamedAfterTheirTests() {
        assertThat(PublishedBugs.all())
                .extracting(bug -> bug.get("name"))
                .contains("postgres-write-skew", "mariadb-repeatable-read", "hsqldb-write-skew");
    }

    /** Both tests are what the command runs. */
    @Test
    void eachBugHasBothTests() throws ReflectiveOperationException {
        for (var bug : PublishedBugs.all()) {
            // Initialised, the class would make images.
            Class<?> test = Class.forName(bug.get("test"), false, getClass().getClassLoader());
            assertThat(test.getDeclaredMethod("isFound").isAnnotationPresent(Test.class))
                    .isTrue();
            assertThat(test.getDeclaredMethod("staysValid").isAnnotationPresent(Test.class))
                    .isTrue();
        }
    }
}
