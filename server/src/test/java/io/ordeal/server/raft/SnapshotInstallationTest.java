package io.ordeal.server.raft;

import static io.ordeal.server.raft.TestCluster.chunk;
import static io.ordeal.server.raft.TestCluster.log;
import static io.ordeal.server.raft.TestCluster.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.server.raft.Effect.ResetLog;
import io.ordeal.server.raft.Effect.RestoreStateMachine;
import io.ordeal.server.raft.Effect.Send;
import io.ordeal.server.raft.Effect.SendWhenDurable;
import io.ordeal.server.raft.Effect.StoreSnapshotChunk;
import io.ordeal.server.raft.Input.SnapshotInvalid;
import io.ordeal.server.raft.Input.SnapshotReady;
import io.ordeal.server.raft.Message.AppendAccepted;
import io.ordeal.server.raft.Message.AppendEntries;
import io.ordeal.server.raft.Message.AppendRejected;
import io.ordeal.server.raft.Message.InstallSnapshot;
import io.ordeal.server.raft.Message.InstallSnapshotReply;
import io.ordeal.server.raft.TestCluster.Envelope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Snapshot transfer and installation: §7, Figure 13. */
class SnapshotInstallationTest {

    private static final Snapshot AT_FIVE = new Snapshot(new EntryId(2, 5), 30, 5);

    private final TestCluster cluster = TestCluster.of(3);

    /** n1 leads and has compacted entries that n3, which is disconnected, does not have. */
    private Snapshot leaveBehindN3(long bytes) {
        cluster.elect(1);
        cluster.disconnect(3);
        propose(5);
        cluster.timeout(1, Timeout.CHECK_QUORUM);
        return cluster.snapshot(1, bytes);
    }

    /** Reports that n3 lacks the next entry, which starts the transfer. */
    private void reject() {
        cluster.receive(1, 3, new AppendRejected(1, 6, new EntryId(1, 1), 0));
    }

    private void propose(int entries) {
        for (int i = 0; i < entries; i++) {
            cluster.propose(1, "x");
        }
        cluster.deliver();
    }

    private void beat(int times) {
        for (int i = 0; i < times; i++) {
            cluster.timeout(1, Timeout.HEARTBEAT);
        }
    }

    private static List<InstallSnapshot> pieces(List<Envelope> envelopes) {
        return envelopes.stream()
                .map(Envelope::message)
                .filter(InstallSnapshot.class::isInstance)
                .map(InstallSnapshot.class::cast)
                .toList();
    }

    private static List<Long> offsets(List<Envelope> envelopes) {
        return pieces(envelopes).stream().map(InstallSnapshot::offset).toList();
    }

    @Test
    void followerFarBehindReceivesTheSnapshotAndThenEntries() {
        Snapshot snapshot = leaveBehindN3(95);
        propose(2);
        cluster.heal();
        beat(2);
        cluster.deliver();
        assertThat(cluster.state(3).snapshot()).isEqualTo(snapshot);
        assertThat(cluster.state(3).log().base()).isEqualTo(snapshot.last());
        assertThat(cluster.terms(3)).isEqualTo(cluster.terms(1)).hasSize(2);
        beat(1);
        cluster.deliver();
        assertThat(cluster.state(3).commitIndex()).isEqualTo(8);
    }

    @Nested
    class Leader {

        @Test
        void sendsTwoChunksAndThenOnePerAcknowledgement() {
            leaveBehindN3(95);
            reject();
            assertThat(offsets(cluster.intercept())).containsExactly(0L, 10L);
            Snapshot snapshot = cluster.state(1).snapshot();
            cluster.receive(1, 3, new InstallSnapshotReply(1, snapshot, 10));
            assertThat(offsets(cluster.intercept())).containsExactly(20L);
            cluster.receive(1, 3, new InstallSnapshotReply(1, snapshot, 80));
            assertThat(pieces(cluster.intercept()))
                    .usingRecursiveFieldByFieldElementComparator()
                    .containsExactly(chunk(1, snapshot, 80, 10), chunk(1, snapshot, 90, 5));
        }

        /** An unexpected chunk shows that the one before it was lost or overtaken. */
        @Test
        void resendsAMissingChunkAtOnceAndOnlyOnce() {
            leaveBehindN3(95);
            reject();
            cluster.intercept();
            Snapshot snapshot = cluster.state(1).snapshot();
            cluster.receive(1, 3, new InstallSnapshotReply(1, snapshot, 0));
            assertThat(offsets(cluster.intercept())).containsExactly(0L, 10L);
            cluster.receive(1, 3, new InstallSnapshotReply(1, snapshot, 0));
            assertThat(offsets(cluster.intercept())).isEmpty();
            cluster.receive(1, 3, new InstallSnapshotReply(1, snapshot, 10));
            assertThat(offsets(cluster.intercept())).containsExactly(20L);
            cluster.receive(1, 3, new InstallSnapshotReply(1, snapshot, 10));
            assertThat(offsets(cluster.intercept())).containsExactly(10L, 20L);
        }

        /** The heartbeats keep its leadership, confirm reads, and ask whether the snapshot is installed. */
        @Test
        void sendsHeartbeatsDuringTheTransfer() {
            Snapshot snapshot = leaveBehindN3(95);
            reject();
            cluster.intercept();
            cluster.heal();
            cluster.disconnect(2);
            beat(2);
            cluster.read(1);
            cluster.timeout(1, Timeout.DEFERRED_APPENDS);
            List<Envelope> sent = cluster.intercept();
            assertThat(sent)
                    .filteredOn(envelope -> envelope.to().equals(node(3)))
                    .extracting(Envelope::message)
                    .filteredOn(AppendEntries.class::isInstance)
                    .containsExactly(
                            new AppendEntries(1, snapshot.last(), List.of(), 6, 2),
                            new AppendEntries(1, snapshot.last(), List.of(), 6, 3),
                            new AppendEntries(1, snapshot.last(), List.of(), 6, 4));
            Message last = sent.getLast().message();
            cluster.timeout(1, Timeout.CHECK_QUORUM);
            cluster.receive(3, 1, last);
            cluster.deliver();
            assertThat(cluster.effects(1)).anyMatch(Effect.ConfirmReads.class::isInstance);
            cluster.timeout(1, Timeout.CHECK_QUORUM);
            assertThat(cluster.state(1).isLeader()).isTrue();
        }

        @Test
        void resendsUnansweredChunks() {
            leaveBehindN3(95);
            reject();
            cluster.intercept();
            cluster.receive(1, 3, new InstallSnapshotReply(1, cluster.state(1).snapshot(), 10));
            cluster.intercept();
            beat(3);
            assertThat(offsets(cluster.intercept())).isEmpty();
            beat(1);
            assertThat(offsets(cluster.intercept())).containsExactly(10L, 20L);
        }

        @Test
        void resendsNothingToAFollowerThatDoesNotRespond() {
            leaveBehindN3(95);
            reject();
            cluster.intercept();
            cluster.timeout(1, Timeout.CHECK_QUORUM);
            beat(20);
            assertThat(offsets(cluster.intercept())).isEmpty();
        }

        @Test
        void finishesATransferThoughThereIsALaterSnapshot() {
            Snapshot first = leaveBehindN3(95);
            reject();
            cluster.intercept();
            propose(3);
            Snapshot second = cluster.snapshot(1, 77);
            cluster.receive(1, 3, new InstallSnapshotReply(1, first, 10));
            assertThat(pieces(cluster.intercept()))
                    .extracting(InstallSnapshot::snapshot)
                    .containsExactly(first);
            assertThat(cluster.state(1).needs(first)).isTrue();
            assertThat(cluster.state(1).log().base()).isEqualTo(first.last());
            cluster.receive(1, 3, new AppendAccepted(1, first.index(), 0));
            assertThat(cluster.state(1).needs(first)).isFalse();
            assertThat(cluster.state(1).needs(second)).isTrue();
            assertThat(cluster.intercept())
                    .extracting(Envelope::message)
                    .extracting(message -> ((AppendEntries) message).previous())
                    .containsExactly(first.last());
        }

        @Test
        void keepsEntriesThatWereNotSentYet() {
            cluster.elect(1);
            long everywhere = cluster.state(1).log().lastIndex();
            cluster.timeout(1, Timeout.CHECK_QUORUM);
            cluster.propose(1, "x");
            cluster.receive(1, 2, new AppendAccepted(1, everywhere + 1, 0));
            assertThat(cluster.intercept()).extracting(Envelope::to).doesNotContain(TestCluster.node(3));

            assertThat(cluster.snapshot(1, 1000).index()).isEqualTo(everywhere + 1);

            assertThat(cluster.state(1).log().base().index()).isEqualTo(everywhere);
        }

        /** A follower that does not respond must not prevent log compaction. */
        @Test
        void keepsNoEntriesForASilentFollower() {
            leaveBehindN3(95);
            reject();
            cluster.timeout(1, Timeout.CHECK_QUORUM);
            propose(3);
            Snapshot second = cluster.snapshot(1, 77);
            assertThat(cluster.state(1).log().base()).isEqualTo(second.last());
        }

        @Test
        void sendsALaterSnapshotIfTheFirstIsNotEnough() {
            Snapshot first = leaveBehindN3(95);
            reject();
            cluster.timeout(1, Timeout.CHECK_QUORUM);
            propose(3);
            Snapshot second = cluster.snapshot(1, 77);
            cluster.intercept();
            cluster.receive(1, 3, new AppendAccepted(1, first.index(), 0));
            assertThat(pieces(cluster.intercept()))
                    .extracting(InstallSnapshot::snapshot)
                    .containsExactly(second, second);
        }

        @Test
        void learnsThatAllWasLostBeforeItWasInstalled() {
            Snapshot snapshot = leaveBehindN3(15);
            cluster.heal();
            cluster.stall(3);
            beat(1);
            cluster.deliver();
            assertThat(cluster.state(3).commitIndex()).isLessThan(snapshot.index());
            cluster.restart(3, 1, Optional.empty(), log(1));
            for (int i = 0; i < 6; i++) {
                beat(1);
                cluster.deliver();
            }
            assertThat(cluster.state(3).snapshot()).isEqualTo(snapshot);
        }

        /** Another leader can continue if its snapshot is the same. */
        @Test
        void continuesTheTransferOfItsPredecessor() {
            leaveBehindN3(95);
            Snapshot same = cluster.snapshot(2, 95);
            reject();
            pieces(cluster.intercept()).forEach(chunk -> cluster.receive(3, 1, chunk));
            cluster.intercept();
            cluster.receive(1, 3, new InstallSnapshotReply(2, same, 0));
            cluster.receive(2, 3, new InstallSnapshotReply(2, same, 0));
            cluster.elect(2);
            cluster.receive(2, 3, new AppendRejected(3, 6, new EntryId(1, 1), 0));
            pieces(cluster.intercept()).forEach(chunk -> cluster.receive(3, 2, chunk));
            Message answer = cluster.intercept().getFirst().message();
            assertThat(answer).isEqualTo(new InstallSnapshotReply(3, same, 20));
            cluster.receive(2, 3, answer);
            assertThat(offsets(cluster.intercept())).containsExactly(20L, 30L);
        }

        @Test
        void ignoresRepliesToOtherTransfersOrBeyondTheEnd() {
            Snapshot snapshot = leaveBehindN3(95);
            reject();
            cluster.intercept();
            cluster.receive(1, 3, new InstallSnapshotReply(1, new Snapshot(snapshot.last(), 95, 99), 40));
            cluster.receive(1, 3, new InstallSnapshotReply(1, snapshot, 96));
            assertThat(cluster.intercept()).isEmpty();
        }

        @Test
        void stepsDownWhenTheFollowerKnowsOfALaterTerm() {
            Snapshot snapshot = leaveBehindN3(95);
            cluster.receive(1, 3, new InstallSnapshotReply(2, snapshot, 0));
            assertThat(cluster.state(1).isLeader()).isFalse();
            assertThat(cluster.state(1).term()).isEqualTo(2);
        }
    }

    @Nested
    class Follower {

        private void take(long offset, int bytes) {
            cluster.receive(1, 2, chunk(3, AT_FIVE, offset, bytes));
        }

        @Test
        void acknowledgesEveryChunk() {
            take(0, 10);
            assertThat(cluster.effects(1)).contains(new Send(node(2), new InstallSnapshotReply(3, AT_FIVE, 10)));
            take(10, 5);
            assertThat(cluster.effects(1)).contains(new Send(node(2), new InstallSnapshotReply(3, AT_FIVE, 15)));
            assertThat(cluster.state(1).leader()).contains(node(2));
        }

        /** Late, duplicated and reordered chunks, in every order of three: none is stored at a wrong offset. */
        @Test
        void acceptsOnlyTheNextChunk() {
            for (int order = 0; order < 27; order++) {
                for (int place : new int[] {order % 3, order / 3 % 3, order / 9}) {
                    take(10L * place, 10);
                }
            }
            assertThat(cluster.state(1).snapshot()).isEqualTo(AT_FIVE);
        }

        @Test
        void repeatsItsAcknowledgementForAnUnexpectedChunk() {
            take(0, 10);
            for (InstallSnapshot wrong : List.of(
                    chunk(3, AT_FIVE, 0, 10),
                    chunk(3, AT_FIVE, 20, 10),
                    chunk(3, AT_FIVE, 10, 0),
                    chunk(3, AT_FIVE, 10, 21))) {
                cluster.receive(1, 2, wrong);
                assertThat(cluster.effects(1))
                        .contains(new Send(node(2), new InstallSnapshotReply(3, AT_FIVE, 10)))
                        .doesNotHaveAnyElementsOfTypes(StoreSnapshotChunk.class);
            }
        }

        @Test
        void acknowledgesNothingOfAnUnknownSnapshot() {
            take(20, 10);
            assertThat(cluster.effects(1)).contains(new Send(node(2), new InstallSnapshotReply(3, AT_FIVE, 0)));
        }

        @Test
        void refusesAnOutdatedLeader() {
            cluster.restart(1, 4, Optional.empty(), log());
            take(0, 10);
            assertThat(cluster.effects(1))
                    .containsExactly(new SendWhenDurable(node(2), new InstallSnapshotReply(4, AT_FIVE, 0)));
        }

        @Test
        void ignoresASnapshotOfCommittedEntries() {
            cluster.receive(1, 2, new AppendEntries(3, EntryId.NONE, log(1, 2, 2, 2, 2, 3), 6, 0));
            take(0, 30);
            assertThat(cluster.effects(1))
                    .contains(new SendWhenDurable(node(2), new AppendAccepted(3, 6, 0)))
                    .doesNotHaveAnyElementsOfTypes(StoreSnapshotChunk.class);
        }

        @Test
        void switchesToLaterSnapshotsOnly() {
            var later = new Snapshot(new EntryId(3, 9), 20, 9);
            take(0, 10);
            cluster.receive(1, 2, chunk(3, later, 0, 10));
            take(0, 10);
            assertThat(cluster.effects(1)).doesNotHaveAnyElementsOfTypes(StoreSnapshotChunk.class, Send.class);
            cluster.receive(1, 2, chunk(3, later, 10, 10));
            assertThat(cluster.state(1).snapshot()).isEqualTo(later);
        }

        /** Another leader may have only an earlier snapshot. */
        @Test
        void startsOverWithTheSnapshotOfALaterLeader() {
            var later = new Snapshot(new EntryId(3, 9), 20, 9);
            cluster.receive(1, 2, chunk(3, later, 0, 10));
            for (int offset = 0; offset < 30; offset += 10) {
                cluster.receive(1, 3, chunk(4, AT_FIVE, offset, 10));
            }
            assertThat(cluster.state(1).snapshot()).isEqualTo(AT_FIVE);
        }

        @Test
        void startsOverAfterAnInvalidSnapshot() {
            take(0, 10);
            cluster.input(1, new SnapshotInvalid(AT_FIVE));
            take(10, 10);
            assertThat(cluster.effects(1)).contains(new Send(node(2), new InstallSnapshotReply(3, AT_FIVE, 0)));
        }
    }

    @Nested
    class Installing {

        private void takeAll() {
            for (int offset = 0; offset < 30; offset += 10) {
                cluster.receive(1, 2, chunk(3, AT_FIVE, offset, 10));
            }
        }

        @Test
        void waitsForTheDisk() {
            cluster.stall(1);
            takeAll();
            assertThat(cluster.effects(1)).doesNotHaveAnyElementsOfTypes(RestoreStateMachine.class);
            assertThat(cluster.state(1).commitIndex()).isZero();
            cluster.input(1, new SnapshotReady(AT_FIVE, cluster.state(1).configuration()));
            assertThat(cluster.effects(1))
                    .contains(
                            new RestoreStateMachine(AT_FIVE), new SendWhenDurable(node(2), new AppendAccepted(3, 5, 0)))
                    .doesNotHaveAnyElementsOfTypes(Effect.Apply.class);
            assertThat(cluster.state(1).commitIndex()).isEqualTo(5);
            assertThat(cluster.state(1).durableIndex()).isEqualTo(5);
        }

        /** Figure 13, rule 7: entries that conflict, with all that follow. */
        @Test
        void discardsALogThatConflicts() {
            cluster.restart(1, 2, Optional.empty(), log(1, 1, 1, 1, 1, 1, 1));
            takeAll();
            assertThat(cluster.effects(1)).contains(new ResetLog(AT_FIVE.last()));
            assertThat(cluster.terms(1)).isEmpty();
            assertThat(cluster.state(1).log().last()).isEqualTo(AT_FIVE.last());
        }

        @Test
        void discardsALogThatEndsBefore() {
            cluster.restart(1, 2, Optional.empty(), log(1, 2));
            takeAll();
            assertThat(cluster.effects(1)).contains(new ResetLog(AT_FIVE.last()));
            assertThat(cluster.state(1).log().last()).isEqualTo(AT_FIVE.last());
        }

        /** Figure 13, rule 6: the snapshot is a prefix of the log. */
        @Test
        void keepsEntriesAfterItsLastOne() {
            cluster.restart(1, 2, Optional.empty(), log(1, 1, 2, 2, 2, 2, 2));
            takeAll();
            assertThat(cluster.effects(1)).doesNotHaveAnyElementsOfTypes(ResetLog.class);
            assertThat(cluster.state(1).log().last()).isEqualTo(new EntryId(2, 7));
            assertThat(cluster.state(1).commitIndex()).isEqualTo(5);
        }

        /** The leader's next entries must follow the last entry of the snapshot. */
        @Test
        void isFollowedByEntriesOfTheLeader() {
            takeAll();
            var next = new AppendEntries(
                    3, new EntryId(2, 5), log(1, 2, 2, 2, 2, 3).subList(5, 6), 6, 0);
            cluster.receive(1, 2, next);
            assertThat(cluster.effects(1)).contains(new SendWhenDurable(node(2), new AppendAccepted(3, 6, 0)));
            var wrong = new AppendEntries(3, new EntryId(3, 5), List.of(), 6, 0);
            cluster.receive(1, 2, wrong);
            assertThat(cluster.effects(1))
                    .filteredOn(SendWhenDurable.class::isInstance)
                    .allMatch(effect -> ((SendWhenDurable) effect).message() instanceof Message.AppendRejected);
        }

        @Test
        void isNotNeededOnceTheLogHasCaughtUp() {
            cluster.stall(1);
            takeAll();
            cluster.receive(1, 2, new AppendEntries(3, EntryId.NONE, log(1, 1, 2, 2, 2, 3), 6, 0));
            cluster.input(1, new SnapshotReady(AT_FIVE, cluster.state(1).configuration()));
            assertThat(cluster.effects(1)).doesNotHaveAnyElementsOfTypes(RestoreStateMachine.class);
            assertThat(cluster.state(1).snapshot()).isEqualTo(AT_FIVE);
            assertThat(cluster.terms(1)).containsExactly(3L);
        }
    }

    /** Despite loss and duplication, the follower ends with the right bytes. */
    @Test
    void survivesLossReorderingAndDuplication() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new java.util.SplittableRandom(seed);
            var trial = TestCluster.of(3);
            trial.elect(1);
            trial.disconnect(3);
            trial.propose(1, "x", "x", "x");
            trial.deliver();
            trial.timeout(1, Timeout.CHECK_QUORUM);
            Snapshot snapshot = trial.snapshot(1, 1 + random.nextInt(200));
            trial.heal();
            int beats = 0;
            while (trial.state(3).snapshot().index() == 0 && beats++ < 500) {
                trial.timeout(1, Timeout.HEARTBEAT);
                var envelopes = new ArrayList<>(trial.intercept());
                for (int left = random.nextInt(20); left > 0 && !envelopes.isEmpty(); left--) {
                    Envelope next = envelopes.get(random.nextInt(envelopes.size()));
                    trial.receive(number(next.to()), number(next.from()), next.message());
                    envelopes.addAll(trial.intercept());
                }
            }
            assertThat(trial.state(3).snapshot()).as("seed " + seed).isEqualTo(snapshot);
        }
    }

    private static int number(NodeId id) {
        return Integer.parseInt(id.value().substring(1));
    }
}
