package io.ordeal.server.node;

import io.ordeal.server.auth.AuthCodec;
import io.ordeal.server.auth.AuthState;
import io.ordeal.server.format.Decoder;
import io.ordeal.server.format.Encoder;
import io.ordeal.server.format.FormatException;
import io.ordeal.server.journal.SnapshotReader;
import io.ordeal.server.journal.SnapshotWriter;
import io.ordeal.server.journal.SnapshotWriter.Section;
import io.ordeal.server.keys.EventHistory;
import io.ordeal.server.keys.EventHistoryCodec;
import io.ordeal.server.keys.EventHistoryEncoder;
import io.ordeal.server.keys.EventHistoryWriter;
import io.ordeal.server.keys.KeySpace;
import io.ordeal.server.keys.KeySpaceReader;
import io.ordeal.server.keys.KeySpaceWriter;
import io.ordeal.server.raft.Configuration;
import io.ordeal.server.raft.EntryId;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;

/**
 * The complete applied state: the content of a snapshot (thesis 5.1).
 *
 * @param last the last applied entry
 * @param history the events that watches may request
 * @param auth users and roles
 * @param sessions must not be modified
 */
record StateImage(
        EntryId last, Membership membership, KeySpace keys, EventHistory history, AuthState auth, Sessions sessions) {

    /** Section with the digest of the whole, and the membership. */
    static final int CLUSTER = 1;

    static final int SESSIONS = 2;
    static final int KEYS = 3;
    static final int HISTORY = 4;
    static final int AUTH = 5;

    /** The format version of all sections. */
    static final int VERSION = 3;

    /** Returns a digest: equal for equal states, most probably different for others. */
    long digest() {
        return digest(membership.hashCode(), keys, auth, sessions);
    }

    static long digest(int membership, KeySpace keys, AuthState auth, Sessions sessions) {
        return 31 * (31 * (31 * keys.digest() + auth.hashCode()) + sessions.digest()) + membership;
    }

    /**
     * Checks that the snapshot is of this cluster. A node that was added later may not know the initial configuration.
     *
     * @throws FormatException if the cluster started with another configuration
     */
    void checkInitialConfiguration(Configuration expected) throws FormatException {
        if (!expected.equals(Configuration.NONE) && !membership.initial().equals(expected)) {
            throw new FormatException("the snapshot up to " + last + " is of a cluster that started with "
                    + membership.initial() + ", not with " + expected);
        }
    }

    SnapshotWriter writer(EventHistoryEncoder events) {
        return new SnapshotWriter(last, sections(events));
    }

    List<Section> sections(EventHistoryEncoder events) {
        var cluster = new Encoder().int64(digest());
        membership.writeTo(cluster);
        var requests = new Encoder();
        sessions.writeTo(requests);
        return List.of(
                new Section(CLUSTER, VERSION, List.of(cluster.toBytes()).iterator()),
                new Section(SESSIONS, VERSION, List.of(requests.toBytes()).iterator()),
                new Section(KEYS, VERSION, new KeySpaceWriter(keys)),
                new Section(HISTORY, VERSION, new EventHistoryWriter(history, events)),
                new Section(AUTH, VERSION, List.of(AuthCodec.encode(auth)).iterator()));
    }

    /** Reads a state from the sections of its snapshot. */
    static final class Reader implements SnapshotReader.SectionReader {

        private final int historyCapacity;
        private final KeySpaceReader keys = new KeySpaceReader();
        private final ByteArrayOutputStream events = new ByteArrayOutputStream();
        private EventHistory history = EventHistory.empty();
        private Optional<Cluster> cluster = Optional.empty();
        private Optional<AuthState> auth = Optional.empty();
        private Optional<Sessions> sessions = Optional.empty();

        private record Cluster(long digest, Membership membership) {}

        /** @param historyCapacity number of indices whose events a snapshot has at most */
        Reader(int historyCapacity) {
            this.historyCapacity = historyCapacity;
        }

        @Override
        public void accept(int number, int version, Decoder payload) throws FormatException {
            if (version != VERSION) {
                throw new FormatException(
                        "section " + number + " has version " + version + "; this server supports version " + VERSION);
            }
            switch (number) {
                case CLUSTER -> cluster = Optional.of(new Cluster(payload.int64(), Membership.readFrom(payload)));
                case SESSIONS -> sessions = Optional.of(Sessions.readFrom(payload));
                case KEYS -> keys.read(payload);
                case HISTORY -> events.writeBytes(payload.rest());
                case AUTH -> auth = Optional.of(AuthCodec.decodeState(payload.rest()));
                default -> throw new FormatException("unknown section " + number);
            }
            payload.end();
        }

        @Override
        public void end() throws FormatException {
            Cluster known = required(cluster, "cluster");
            long digest = digest(
                    known.membership().hashCode(),
                    keys.keys(),
                    required(auth, "users"),
                    required(sessions, "sessions"));
            if (digest != known.digest()) {
                throw new FormatException("the content does not match its digest");
            }
            history = EventHistoryCodec.decode(events.toByteArray(), historyCapacity);
            if (history.last() != keys.keys().index()) {
                throw new FormatException(
                        "its keys are at index " + keys.keys().index() + ", but its events end at " + history.last());
            }
        }

        /** Returns the result, after {@link #end}. */
        StateImage image(EntryId last) throws FormatException {
            return new StateImage(
                    last,
                    required(cluster, "cluster").membership(),
                    keys.keys(),
                    history,
                    required(auth, "users"),
                    required(sessions, "sessions"));
        }

        private static <T> T required(Optional<T> section, String name) throws FormatException {
            return section.orElseThrow(() -> new FormatException("the section of the " + name + " is missing"));
        }
    }
}
