package io.ordeal.histories.etcd;

import io.ordeal.histories.budget.Budget;
import io.ordeal.histories.etcd.ReportCommand.Delete;
import io.ordeal.histories.etcd.ReportCommand.Put;
import io.ordeal.histories.etcd.ReportCommand.Revoke;
import io.ordeal.histories.etcd.ReportCommand.Txn;
import io.ordeal.histories.etcd.RevisionIndex.Sighting;
import io.ordeal.histories.etcd.RevisionReplay.Mismatch;
import io.ordeal.histories.format.Edn;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replays all revisions in their order. A gap is a revision that no transaction's answer claims; for each, a depth-first search chooses the request that made
 * it. After a mismatch, it jumps back to the last gap on which that mismatch rests (conflict-directed backjumping), so that unrelated choices are not tried in
 * all their combinations.
 */
final class WriterSearch {

    private final RevisionIndex index;
    private final RevisionOrder order;
    private final WriterCandidates candidates;
    private final KeyVersions keys = new KeyVersions();
    private final RevisionReplay replay;
    private final Budget budget;

    /** The keys that a request in some gap can change; the others are the same whatever is chosen. */
    private final Set<String> open = new HashSet<>();

    private final List<Gap> gaps = new ArrayList<>();

    /** By number of a request, the place in {@link #gaps} for which it is chosen. */
    private final Map<Integer, Integer> chosen = new HashMap<>();

    private long revision = 1;
    private long farthest;
    private @Nullable ReportViolation violation;
    private long firstGap = Long.MAX_VALUE;

    private static final class Gap {
        private final long revision;
        private final int mark;

        /** The earlier gaps on which the failures of the choices so far rest. */
        private final BitSet blamed = new BitSet();

        private int tried;
        private int request = -1;

        Gap(long revision, int mark) {
            this.revision = revision;
            this.mark = mark;
        }
    }

    WriterSearch(ReportReader report, RevisionOrder order, Budget budget) {
        this.index = new RevisionIndex(report.requests(), report.watches());
        this.order = order;
        this.candidates = new WriterCandidates(report.requests(), index, order);
        this.replay = new RevisionReplay(keys, index, report, request -> chosen.containsKey(request.number()));
        this.budget = budget;
        report.requests().stream()
                .filter(it -> it.status() == ReportRequest.Status.UNKNOWN || it.command() instanceof Revoke)
                .forEach(request -> open.addAll(index.written(request.command())));
    }

    /**
     * Returns the violation at the latest revision that any choice of writers reaches; empty if some choice explains all.
     *
     * @throws io.ordeal.histories.budget.BudgetExceededException if time is up
     */
    Optional<ReportViolation> run() {
        Optional<BitSet> blamed = replay.compare(revision, 0).map(this::blame);
        while (blamed.isPresent() || revision < order.last()) {
            budget.step();
            if (blamed.isEmpty()) {
                blamed = advance();
            } else if (blamed.get().isEmpty()) {
                return Optional.ofNullable(violation).map(it -> farthest >= firstGap ? it.ifComplete() : it);
            } else {
                blamed = jumpBack(blamed.get());
            }
        }
        return Optional.empty();
    }

    /** Returns the revision at which the search got stuck, or has come to. */
    long farthest() {
        return Math.max(farthest, revision);
    }

    /** Returns how many revisions the chosen requests of unknown outcome made. */
    long unknownWriters(List<ReportRequest> requests) {
        return chosen.keySet().stream()
                .filter(number -> requests.get(number).status() == ReportRequest.Status.UNKNOWN)
                .count();
    }

    /** Makes the next revision. Like the other steps, it returns the gaps to blame if that fails. */
    private Optional<BitSet> advance() {
        int mark = keys.mark();
        Optional<ReportRequest> writer = index.writer(++revision);
        if (writer.isPresent()) {
            return replay.perform(writer.get())
                    .or(() -> replay.compare(revision, mark))
                    .map(this::blame);
        }
        firstGap = Math.min(firstGap, revision);
        gaps.add(new Gap(revision, mark));
        return choose();
    }

    private Optional<BitSet> jumpBack(BitSet blamed) {
        int place = blamed.length() - 1;
        while (gaps.size() > place + 1) {
            chosen.remove(gaps.removeLast().request);
        }
        blamed.clear(place);
        gaps.getLast().blamed.or(blamed);
        revision = gaps.getLast().revision;
        return choose();
    }

    /** Chooses the next request for the last gap. */
    private Optional<BitSet> choose() {
        Gap gap = gaps.getLast();
        chosen.remove(gap.request);
        gap.request = -1;
        List<List<ReportRequest>> groups = candidates.groups(revision);
        budget.countWork(groups.size());
        while (gap.tried < groups.size()) {
            keys.undo(gap.mark);
            Optional<ReportRequest> free = groups.get(gap.tried++).stream()
                    .filter(request -> !chosen.containsKey(request.number()))
                    .findFirst();
            if (free.isPresent() && fits(free.get(), gap)) {
                gap.request = free.get().number();
                chosen.put(gap.request, gaps.size() - 1);
                return replay.compare(revision, gap.mark).map(this::blame);
            }
        }
        keys.undo(gap.mark);
        gaps.removeLast();
        note(() -> unexplained(groups.size()));
        groups.forEach(group -> blameFor(group, gap.blamed));
        return Optional.of(gap.blamed);
    }

    /** Performs a request, and returns whether it makes a revision. Where nothing was seen of that, later reads rule out some keys early. */
    private boolean fits(ReportRequest request, Gap gap) {
        if (!replay.attempt(request, revision) || keys.mark() == gap.mark) {
            return false;
        }
        return index.sighting(revision).isPresent()
                || keys.since(gap.mark).stream().noneMatch(write -> index.isUnchanged(write.key(), revision));
    }

    /** Adds the gaps that decide whether the requests of a group are free, and what they do. */
    private void blameFor(List<ReportRequest> group, BitSet blamed) {
        if (group.stream().allMatch(request -> chosen.containsKey(request.number()))) {
            group.forEach(request -> blameChoice(request, blamed));
            return;
        }
        switch (group.getFirst().command()) {
            case Revoke(long lease) -> index.keysOf(lease).forEach(key -> blameKey(key, true, blamed));
            case Txn txn -> {
                txn.conditions().forEach(condition -> blameKey(condition.key(), false, blamed));
                txn.steps().forEach(step -> {
                    switch (step) {
                        case Delete delete -> blameKey(delete.key(), false, blamed);
                        case Put put -> blameLease(put.lease(), blamed);
                        default -> {}
                    }
                });
            }
            default -> {}
        }
    }

    private BitSet blame(Mismatch mismatch) {
        note(mismatch.violation());
        var blamed = new BitSet();
        open.stream().filter(mismatch.about()).forEach(key -> blameKey(key, mismatch.withLeases(), blamed));
        blameLease(mismatch.lease(), blamed);
        return blamed;
    }

    private void blameLease(long lease, BitSet blamed) {
        index.revocations(lease).forEach(revocation -> blameChoice(revocation, blamed));
    }

    private void blameChoice(ReportRequest request, BitSet blamed) {
        Integer place = chosen.get(request.number());
        if (place != null) {
            blamed.set(place);
        }
    }

    /** Adds the gaps that can have changed a key since a read last showed it. */
    private void blameKey(String key, boolean withLease, BitSet blamed) {
        if (!open.contains(key)) {
            return;
        }
        long settled = index.settled(key, revision, withLease);
        for (int place = gaps.size() - 1; place >= 0 && gaps.get(place).revision > settled; place--) {
            budget.step();
            if (!blamed.get(place) && canChange(gaps.get(place).revision, key)) {
                blamed.set(place);
            }
        }
    }

    private boolean canChange(long gap, String key) {
        if (index.sighting(gap).isEmpty()) {
            return !index.isUnchanged(key, gap);
        }
        return candidates.able(gap).stream()
                .anyMatch(request -> index.written(request.command()).contains(key));
    }

    /** Keeps the first violation at the latest revision. */
    private void note(Supplier<ReportViolation> found) {
        if (revision > farthest) {
            farthest = revision;
            violation = found.get();
        }
    }

    private ReportViolation unexplained(int able) {
        Optional<Sighting> seen = index.sighting(revision);
        RevisionOrder.Deadline reached = order.reached(revision).orElseThrow();
        ReportEntry entry = seen.map(Sighting::entry).orElse(reached.entry());
        String however = seen.map(it -> "%s shows that it %s"
                        .formatted(
                                it.entry().text(),
                                it.value() == null
                                        ? "deleted " + Edn.text(it.key())
                                        : "set " + Edn.text(it.key()) + " to " + it.value()))
                .orElse(reached.text());
        return ReportViolation.of(
                "revision that no request made",
                "no answered transaction made revision %s, and no other request that had begun in time %s"
                        .formatted(revision, able == 0 && seen.isPresent() ? "can make this change" : "fits there"),
                however,
                entry);
    }
}
