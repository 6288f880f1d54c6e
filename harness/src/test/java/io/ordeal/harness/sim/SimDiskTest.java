package io.ordeal.harness.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.nemesis.fault.DiskFault;
import io.ordeal.server.journal.Journal;
import io.ordeal.server.journal.JournalException;
import io.ordeal.server.journal.SnapshotWriter;
import io.ordeal.server.raft.EntryId;
import io.ordeal.server.raft.HardState;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a look at a simulated disk finds. */
class SimDiskTest {

    private static final String SNAPSHOT = "0000000000000007.snap";

    private final SimDisk disk = new SimDisk(new SplittableRandom(1), true);

    @Test
    void errorsStrikeRareWritesAsWell() {
        var first = new TreeSet<String>();
        for (int seed = 0; seed < 40; seed++) {
            var health = new SimDiskHealth(new SplittableRandom(seed));
            health.fail(new DiskFault.Errors());
            Stream.of("append", "snapshot", "append", "rename", "delete", "delete")
                    .filter(write -> health.failure(write.equals("append")).isPresent())
                    .findFirst()
                    .ifPresent(first::add);
            assertThat(health.failure(true)).isPresent();
        }
        assertThat(first).containsExactly("append", "delete", "rename", "snapshot");
    }

    @Test
    void processThatIsToldOfAnErrorCannotTrustIt() throws IOException {
        Journal journal = Journal.recover(disk.open((_, sync) -> sync.run(), Runnable::run), EntryId.NONE, 100, _ -> {})
                .journal();
        disk.health().failOnce(true);
        disk.health().spareNothing();
        assertThat(disk.isUntrusted()).isFalse();

        journal.append(HardState.INITIAL, 0, List.of(), () -> {});

        assertThat(disk.isUntrusted()).isTrue();
    }

    @Test
    void snapshotIsReadAgainWhenItHasChanged() throws IOException {
        Journal.recover(disk.open((_, sync) -> sync.run(), Runnable::run), EntryId.NONE, 100, _ -> {})
                .journal()
                .append(HardState.INITIAL, 0, List.of(), () -> {});
        assertThat(disk.recover().log().base()).isEqualTo(EntryId.NONE);

        var snapshot = new SimFile();
        new SnapshotWriter(new EntryId(1, 7), List.of()).forEachRemaining(snapshot::append);
        disk.files().put(SNAPSHOT, snapshot);
        assertThat(disk.recover().log().base()).isEqualTo(new EntryId(1, 7));

        byte[] damaged = snapshot.toBytes();
        damaged[10] ^= 1;
        disk.files().put(SNAPSHOT, damaged);
        assertThatThrownBy(disk::recover).isInstanceOf(JournalException.class);
        assertThatThrownBy(disk::recover).isInstanceOf(JournalException.class);
    }
}
