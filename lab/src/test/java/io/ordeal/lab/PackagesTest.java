package io.ordeal.lab;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("control")
class PackagesTest {

    @Test
    void haveNoCycles() {
        slices().matching("io.ordeal.lab.(*)..")
                .should()
                .beFreeOfCycles()
                .check(new ClassFileImporter().importPackages("io.ordeal.lab"));
    }
}
