package io.ordeal.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ordeal.server.auth.AuthCodec;
import io.ordeal.server.auth.AuthCommand;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.journal.SnapshotReader;
import io.ordeal.server.journal.SnapshotWriter;
import io.ordeal.server.journal.SnapshotWriter.Section;
import io.ordeal.server.keys.Command;
import io.ordeal.server.keys.CommandCodec;
import io.ordeal.server.keys.EventHistory;
import io.ordeal.server.keys.EventHistoryEncoder;
import io.ordeal.server.keys.Key;
import io.ordeal.server.keys.KeyNode;
import io.ordeal.server.keys.KeySpace;
import io.ordeal.server.keys.Text;
import io.ordeal.server.raft.Configuration;
import io.ordeal.server.raft.Entry;
import io.ordeal.server.raft.EntryId;
import io.ordeal.server.raft.NodeId;
import io.ordeal.server.raft.Proposal;
import io.ordeal.server.raft.RequestId;
import io.ordeal.server.raft.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A state machine restored from a snapshot behaves like the original. */
class StateImageTest {

    private static final List<NodeId> MEMBERS = List.of(new NodeId("n1"), new NodeId("n2"));

    private final StateMachine machine = new StateMachine();
    private final Random random = new Random(1);

    private Entry next(long number, long expires) {
        var requestId = new RequestId(MEMBERS.get(random.nextInt(2)), 1 + random.nextInt(2), number);
        var proposal = new Proposal(requestId, Math.max(1, number - random.nextInt(20)), command(number, expires));
        return new Entry(new EntryId(3, machine.applied() + 1), proposal);
    }

    private byte[] command(long number, long expires) {
        Text text = Text.of("v" + number);
        if (random.nextInt(4) == 0) {
            var none = new TreeSet<Text>();
            return AuthCodec.encode(new AuthCommand.PutUser(text, Optional.of(text), none, none, none));
        }
        return CommandCodec.encode(new Command.Set(Key.of("/k" + random.nextInt(5)), Optional.of(text), expires));
    }

    private void apply(int entries) {
        for (int i = 0; i < entries; i++) {
            machine.apply(next(1 + random.nextInt(50), random.nextBoolean() ? KeyNode.NEVER : random.nextInt(1000)));
        }
    }

    private static StateImage read(SnapshotWriter writer) throws FormatException {
        var image = new StateImage.Reader(EventHistory.CAPACITY);
        var reader = new SnapshotReader(image);
        while (writer.hasNext()) {
            reader.accept(writer.next());
        }
        Snapshot snapshot = reader.snapshot();
        assertThat(snapshot).isEqualTo(writer.written());
        return image.image(snapshot.last());
    }

    @Test
    void restoredStateMachineContinuesLikeTheOriginal() throws FormatException {
        for (int round = 0; round < 50; round++) {
            apply(random.nextInt(60));
            var restored = new StateMachine();
            restored.restore(read(machine.image().writer(new EventHistoryEncoder())));
            assertThat(restored.applied()).isEqualTo(machine.applied());
            assertThat(restored.keys()).isEqualTo(machine.keys());
            assertThat(restored.auth()).isEqualTo(machine.auth());
            assertThat(restored.keys().nextExpiry()).isEqualTo(machine.keys().nextExpiry());
            assertThat(restored.digest()).isEqualTo(machine.digest());
            for (int i = 0; i < 50; i++) {
                Entry entry = next(1 + random.nextInt(50), KeyNode.NEVER);
                assertThat(restored.apply(entry)).isEqualTo(machine.apply(entry));
            }
            assertThat(restored.digest()).isEqualTo(machine.digest());
        }
    }

    @Test
    void laterEntriesDoNotChangeImage() throws FormatException {
        apply(40);
        StateImage image = machine.image();
        KeySpace keys = machine.keys();
        long digest = machine.digest();
        SnapshotWriter writer = image.writer(new EventHistoryEncoder());
        apply(40);
        assertThat(machine.digest()).isNotEqualTo(digest);
        StateImage read = read(writer);
        assertThat(read.keys()).isEqualTo(keys);
        assertThat(read.digest()).isEqualTo(digest);
    }

    @Test
    void restoredStateMachineDoesNotChangeImage() throws FormatException {
        apply(40);
        StateImage read = read(machine.image().writer(new EventHistoryEncoder()));
        long digest = read.sessions().digest();
        var restored = new StateMachine();
        restored.restore(read);
        var newcomer = new Proposal(new RequestId(new NodeId("n9"), 1, 1), 1, command(99, KeyNode.NEVER));
        restored.apply(new Entry(new EntryId(9, restored.applied() + 1), newcomer));
        assertThat(restored.image().sessions().digest()).isNotEqualTo(digest);
        assertThat(read.sessions().digest()).isEqualTo(digest);
    }

    @Test
    void equalStatesHaveEqualBytes() throws FormatException {
        apply(100);
        SnapshotWriter first = machine.image().writer(new EventHistoryEncoder());
        StateImage image = read(first);
        SnapshotWriter second = image.writer(new EventHistoryEncoder());
        read(second);
        assertThat(second.written()).isEqualTo(first.written());
    }

    @Test
    void rejectsMissingSections() {
        apply(10);
        for (int missing : List.of(
                StateImage.CLUSTER, StateImage.SESSIONS, StateImage.KEYS, StateImage.HISTORY, StateImage.AUTH)) {
            List<Section> some = machine.image().sections(new EventHistoryEncoder()).stream()
                    .filter(section -> section.number() != missing)
                    .toList();
            assertThatThrownBy(() -> read(new SnapshotWriter(EntryId.NONE, some)))
                    .isInstanceOf(FormatException.class);
        }
    }

    @Test
    void rejectsInconsistentSections() {
        apply(40);
        StateImage one = machine.image();
        apply(40);
        StateImage two = machine.image();
        for (int place : List.of(1, 2, 4)) {
            var mixed = new ArrayList<>(two.sections(new EventHistoryEncoder()));
            mixed.set(place, one.sections(new EventHistoryEncoder()).get(place));
            assertThatThrownBy(() -> read(new SnapshotWriter(EntryId.NONE, mixed)))
                    .isInstanceOf(FormatException.class)
                    .hasMessageContaining("digest");
        }
    }

    @Test
    void rejectsUnknownSections() {
        var future = List.of(new Section(9, 1, List.of(new byte[1]).iterator()));
        assertThatThrownBy(() -> read(new SnapshotWriter(EntryId.NONE, future)))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("section 9");
        var version =
                List.of(new Section(StateImage.SESSIONS, 4, List.of(new byte[1]).iterator()));
        assertThatThrownBy(() -> read(new SnapshotWriter(EntryId.NONE, version)))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("version 4");
    }

    @Test
    void rejectsSnapshotOfAnotherCluster() throws FormatException {
        Configuration founding = Configuration.of(MEMBERS);
        machine.apply(new Entry(new EntryId(1, 1), founding));
        machine.apply(new Entry(new EntryId(1, 2), Configuration.of(List.of(new NodeId("n2")))));
        StateImage image = read(machine.image().writer(new EventHistoryEncoder()));
        image.checkInitialConfiguration(founding);
        image.checkInitialConfiguration(Configuration.NONE);
        assertThat(image.membership().current().voters()).containsExactly(new NodeId("n2"));
        assertThatThrownBy(() -> image.checkInitialConfiguration(Configuration.of(List.of(new NodeId("n1")))))
                .isInstanceOf(FormatException.class)
                .hasMessageContainingAll("[n1, n2]", "[n1]");
    }
}
