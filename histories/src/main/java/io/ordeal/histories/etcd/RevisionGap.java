package io.ordeal.histories.etcd;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A revision that no transaction's answer claims, and what a search has learnt from the requests that it tried there. */
final class RevisionGap {

    private final long revision;
    private final int mark;
    private final BitSet blamed = new BitSet();
    private final List<Failure> failures = new ArrayList<>();
    private int tried;

    /** What the chosen request did, by key. */
    private Map<String, Object> effect = Map.of();

    /** The keys whose state after this revision has mattered since that choice. */
    private Set<String> mattered = new HashSet<>();

    private boolean wasMissed;

    /** Whatever has the same effect on these keys fails in the same way. */
    private record Failure(Set<String> keys, Map<String, Object> effect) {}

    /** @param mark of the keys before the revision */
    RevisionGap(long revision, int mark) {
        this.revision = revision;
        this.mark = mark;
    }

    long revision() {
        return revision;
    }

    int mark() {
        return mark;
    }

    /** Returns the earlier gaps on which the failures so far rest, to be added to. */
    BitSet blamed() {
        return blamed;
    }

    /** Returns the place of the next group of requests to try. */
    int next() {
        return tried++;
    }

    /** Chooses a request with an effect; returns false if that is known to fail. */
    boolean choose(Map<String, Object> other) {
        for (Failure failure : failures) {
            if (failure.keys().stream()
                    .allMatch(key -> Objects.equals(failure.effect().get(key), other.get(key)))) {
                return false;
            }
        }
        effect = other;
        mattered = new HashSet<>();
        wasMissed = false;
        return true;
    }

    /** Notes that a failure rests on the state of a key after this revision. */
    void blameKey(String key) {
        mattered.add(key);
    }

    /** Notes that a failure rests on which request was chosen, because a later gap could not have it. */
    void blameRequest() {
        wasMissed = true;
    }

    /** Notes that the choice has failed. */
    void fail() {
        if (!wasMissed) {
            failures.add(new Failure(mattered, effect));
        }
    }
}
