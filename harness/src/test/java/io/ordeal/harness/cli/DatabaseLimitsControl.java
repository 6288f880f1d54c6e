package io.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.store.RunFolder;
import io.ordeal.histories.op.Event.Completion;
import io.ordeal.histories.op.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real database is not blamed for what it never promised. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("nightly")
class DatabaseLimitsControl {

    /** Some values are written, and then their operation ends with an error. MyISAM keeps them. */
    private static final String WRITES_THAT_STAY = """
            setup: CREATE TABLE ordeal_registers (name varchar(100) PRIMARY KEY, value bigint) ENGINE=MyISAM
            write:
              - INSERT INTO ordeal_registers VALUES ($key, $value) ON DUPLICATE KEY UPDATE value = VALUES(value)
              - SELECT (SELECT 1 UNION ALL SELECT 2 FROM DUAL WHERE $value BETWEEN 3 AND 6)
            """;

    @TempDir
    Path store = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"", "transactions: false\n"})
    void errorIsUnknownWhereARollbackUndoesNothing(String declared) throws IOException {
        CommandResult ended = CorrectStore.database("mysql", WRITES_THAT_STAY + declared)
                .test(store, "--faults", "none", "--time-limit", "3s", "--seed", "1");
        assertThat(ended.code()).as("%s", ended).isZero();
        assertThat(new RunFolder(store.resolve("latest")).readHistory().events())
                .anyMatch(event -> event instanceof Completion end
                        && end.outcome() == Outcome.INFO
                        && end.error().orElse("").contains("more than 1 row"));
    }

    @Test
    void usualStatementsThatNeedTransactionsAreRefused() {
        String accounts =
                "bank:\n  setup: CREATE TABLE ordeal_accounts (name varchar(100) PRIMARY KEY, balance bigint) ENGINE=MyISAM\n";
        CommandResult ended =
                CorrectStore.database("mysql", accounts).test(store, "--workload", "bank", "--faults", "none");
        assertThat(ended.code()).as("%s", ended).isEqualTo(255);
        assertThat(ended.err()).contains("bank.open: a rollback does not undo it");
    }

    @Test
    void locksOfOneServerAreRefusedForTwo() {
        CorrectStore one = CorrectStore.database("postgresql", "# two servers\n");
        CommandResult ended = new CorrectStore(one.name(), one.system(), one.definition(), 2)
                .test(store, "--workload", "mutex", "--faults", "none");
        assertThat(ended.code()).as("%s", ended).isEqualTo(255);
        assertThat(ended.err()).contains("a client of n2 gets a lock that a client of n1 holds");
    }
}
