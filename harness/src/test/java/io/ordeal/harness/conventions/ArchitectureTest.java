package io.ordeal.harness.conventions;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.ordeal.harness.conventions.ArchitectureRules.NamedRule;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("control")
class ArchitectureTest {

    private static final ImportOption MAIN_CLASSES = ImportOption.Predefined.DO_NOT_INCLUDE_TESTS;

    private static final JavaClasses CLASSES =
            new ClassFileImporter().withImportOption(MAIN_CLASSES).importPackages("io.ordeal");

    /** The same classes and some that violate every rule. */
    private static final JavaClasses CLASSES_WITH_VIOLATIONS = new ClassFileImporter()
            .withImportOption(location -> MAIN_CLASSES.includes(location) || location.contains("ForbiddenDependencies"))
            .importPackages("io.ordeal");

    static List<NamedRule> rules() {
        return ArchitectureRules.all();
    }

    @ParameterizedTest
    @MethodSource("rules")
    void holds(NamedRule named) {
        named.rule().check(CLASSES);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void violationIsReported(NamedRule named) {
        assertThatThrownBy(() -> named.rule().check(CLASSES_WITH_VIOLATIONS))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("ForbiddenDependencies");
    }
}
