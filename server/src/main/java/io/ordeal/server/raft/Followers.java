package io.ordeal.server.raft;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The progress of each follower, in the order of their names. An immutable value. It is for a handful of nodes: a search looks at
 * one after the other, and a change copies an array.
 */
public final class Followers {

    private final List<NodeId> nodes;

    /** The progress of the node at the same position. */
    private final Progress[] progress;

    private Followers(List<NodeId> nodes, Progress[] progress) {
        this.nodes = nodes;
        this.progress = progress;
    }

    static Followers of(SortedMap<NodeId, Progress> followers) {
        return new Followers(List.copyOf(followers.keySet()), followers.values().toArray(Progress[]::new));
    }

    SortedMap<NodeId, Progress> toMap() {
        var map = new TreeMap<NodeId, Progress>();
        for (int i = 0; i < progress.length; i++) {
            map.put(nodes.get(i), progress[i]);
        }
        return map;
    }

    /** Returns the followers, sorted. */
    List<NodeId> nodes() {
        return nodes;
    }

    /** Returns the progress of each, in the same order. */
    List<Progress> all() {
        return List.of(progress);
    }

    boolean isEmpty() {
        return progress.length == 0;
    }

    boolean contains(NodeId node) {
        return find(node) != null;
    }

    /** Returns the progress of a node; null if it is not a follower. */
    public @Nullable Progress find(NodeId node) {
        for (int i = 0; i < progress.length; i++) {
            if (nodes.get(i).equals(node)) {
                return progress[i];
            }
        }
        return null;
    }

    /** Returns these followers with another progress of one of them. */
    Followers with(NodeId node, Progress changed) {
        int position = nodes.indexOf(node);
        if (position < 0) {
            throw new IllegalStateException(node + " is not a follower");
        }
        // With the quick compiler, clone() is a call into the JVM.
        var next = new Progress[progress.length];
        System.arraycopy(progress, 0, next, 0, next.length);
        next[position] = changed;
        return new Followers(nodes, next);
    }

    /** Returns these followers, each with what {@code change} makes of its progress. */
    Followers withEach(UnaryOperator<Progress> change) {
        Progress[] next = progress.clone();
        Arrays.setAll(next, i -> change.apply(progress[i]));
        return new Followers(nodes, next);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Followers that && nodes.equals(that.nodes) && Arrays.equals(progress, that.progress);
    }

    @Override
    public int hashCode() {
        return 31 * nodes.hashCode() + Arrays.hashCode(progress);
    }

    @Override
    public String toString() {
        return toMap().toString();
    }
}
