package io.ordeal.server.node;

import io.ordeal.server.format.FormatException;
import io.ordeal.server.journal.SnapshotFiles;
import io.ordeal.server.journal.SnapshotReader;
import io.ordeal.server.keys.EventHistoryEncoder;
import io.ordeal.server.ports.Disk;
import io.ordeal.server.ports.Network;
import io.ordeal.server.raft.Configuration;
import io.ordeal.server.raft.Effect;
import io.ordeal.server.raft.Entry;
import io.ordeal.server.raft.Input;
import io.ordeal.server.raft.Message.InstallSnapshot;
import io.ordeal.server.raft.RaftState;
import io.ordeal.server.raft.Snapshot;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Takes snapshots of the state machine, sends them to followers, and stores those that a leader sends. Writes one
 * snapshot at a time, in the background.
 */
final class Snapshotter {

    private final NodeSettings settings;
    private final StateMachine machine;
    private final Network network;
    private final SnapshotFiles files;
    private final Consumer<? super Input> inputs;
    private final Consumer<? super IOException> onFailure;

    /** Only used by the thread that writes a snapshot. */
    private final EventHistoryEncoder events = new EventHistoryEncoder();

    private Optional<Receiving> receiving = Optional.empty();

    /** A received snapshot that waits to be written. */
    private Optional<StateImage> received = Optional.empty();

    /** The snapshot that is being written, or has just been. */
    private Optional<StateImage> writing = Optional.empty();

    private boolean mayWrite;

    /** Bytes of the commands applied since the last snapshot was started. */
    private long bytes;

    /** A snapshot that a leader is sending. */
    private record Receiving(StateImage.Reader image, SnapshotReader reader) {

        static Receiving begin(SnapshotSettings settings) {
            var image = new StateImage.Reader(settings.events());
            return new Receiving(image, new SnapshotReader(image));
        }
    }

    private Snapshotter(
            NodeSettings settings,
            StateMachine machine,
            Network network,
            SnapshotFiles files,
            Consumer<? super Input> inputs,
            Consumer<? super IOException> onFailure) {
        this.settings = settings;
        this.machine = machine;
        this.network = network;
        this.files = files;
        this.inputs = inputs;
        this.onFailure = onFailure;
    }

    /**
     * Restores the state machine from the latest snapshot on the disk.
     *
     * @param inputs receives {@link Input.SnapshotReady} and {@link Input.SnapshotInvalid}
     * @param onFailure called when the disk cannot be trusted
     */
    static Snapshotter open(
            NodeSettings settings,
            StateMachine machine,
            Disk disk,
            Network network,
            Consumer<? super Input> inputs,
            Consumer<? super IOException> onFailure)
            throws IOException {
        var reader = new StateImage.Reader(settings.snapshots().events());
        SnapshotFiles files = SnapshotFiles.open(disk, reader, onFailure);
        if (!files.latest().equals(Snapshot.NONE)) {
            StateImage image = reader.image(files.latest().last());
            image.checkInitialConfiguration(settings.raft().initialConfiguration());
            machine.restore(image);
        }
        return new Snapshotter(settings, machine, network, files, inputs, onFailure);
    }

    /** Returns the latest snapshot on the disk. */
    Snapshot latest() {
        return files.latest();
    }

    /** Returns the configuration as of the latest snapshot; the initial one if there is none. */
    Configuration configuration() {
        return latest().equals(Snapshot.NONE)
                ? settings.raft().initialConfiguration()
                : machine.membership().current();
    }

    /** Allows writing snapshots once the log is durable, so that the disk never holds a snapshot without a log. */
    void allowWriting() {
        mayWrite = true;
        writeReceived();
    }

    /** Takes a snapshot if one is due after these entries. */
    void applied(List<Entry> entries) {
        for (Entry entry : entries) {
            bytes += entry.size();
        }
        Snapshot latest = latest();
        if (mayWrite
                && writing.isEmpty()
                && settings.snapshots().isDue(machine.applied() - latest.index(), bytes, latest.bytes())) {
            write(machine.image());
        }
    }

    void sendChunk(Effect.SendSnapshotChunk effect) {
        files.readChunk(effect.snapshot(), effect.offset(), effect.bytes(), data -> {
            if (data.length < effect.bytes()) {
                onFailure.accept(new IOException("bytes are missing from the " + effect.snapshot()));
                return;
            }
            var chunk = new InstallSnapshot(effect.term(), effect.snapshot(), effect.offset(), data);
            network.send(effect.to(), chunk);
        });
    }

    void storeChunk(Effect.StoreSnapshotChunk effect) {
        if (effect.offset() == 0) {
            receiving = Optional.of(Receiving.begin(settings.snapshots()));
        }
        try {
            Receiving now = receiving.orElseThrow();
            now.reader().accept(effect.data());
            if (effect.offset() + effect.data().length == effect.snapshot().bytes()) {
                received = Optional.of(completeImage(now, effect.snapshot()));
                receiving = Optional.empty();
                writeReceived();
            }
        } catch (FormatException e) {
            receiving = Optional.empty();
            inputs.accept(new Input.SnapshotInvalid(effect.snapshot()));
        }
    }

    private StateImage completeImage(Receiving arriving, Snapshot announced) throws FormatException {
        Snapshot read = arriving.reader().snapshot();
        if (!read.equals(announced)) {
            throw new FormatException("a " + read + ", announced as " + announced);
        }
        StateImage image = arriving.image().image(read.last());
        image.checkInitialConfiguration(settings.raft().initialConfiguration());
        return image;
    }

    /** Writes the received snapshot, unless the log has caught up with it. */
    private void writeReceived() {
        if (mayWrite && writing.isEmpty()) {
            Optional<StateImage> next = received.filter(image -> image.last().index() > machine.applied());
            received = Optional.empty();
            next.ifPresent(this::write);
        }
    }

    private void write(StateImage image) {
        writing = Optional.of(image);
        bytes = 0;
        files.store(image.writer(events), snapshot -> {
            inputs.accept(new Input.SnapshotReady(snapshot, image.membership().current()));
            writing = Optional.empty();
            writeReceived();
        });
    }

    /** Replaces the state machine by the snapshot that was just written. */
    void install(Snapshot snapshot) {
        machine.restore(
                writing.filter(image -> image.last().equals(snapshot.last())).orElseThrow());
    }

    /** Drops the snapshots that Raft does not need after this input. */
    void discardUnneeded(Input input, RaftState raft) {
        if (raft.snapshots().incoming().isEmpty()) {
            receiving = Optional.empty();
        }
        if (input instanceof Input.SnapshotReady) {
            files.keepOnly(raft::needs);
        }
    }
}
