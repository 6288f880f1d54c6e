package io.ordeal.histories.model;

import io.ordeal.histories.format.Edn;
import io.ordeal.histories.model.MinPriorityQueue.Sorted;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue, empty at first: {@code enqueue} adds its argument, {@code dequeue} removes and returns the smallest
 * element. Elements are numbers, texts, or lists of these, which are compared element by element, such as {@code [priority
 * name]}. A dequeue may succeed with nil, which means that the queue was empty.
 */
public record MinPriorityQueue() implements Model<Sorted> {

    /** The order in which elements come out. */
    public static final Comparator<Object> ORDER = ValueOrder::compare;

    private static final QueueOperations<Sorted> OPERATIONS =
            new QueueOperations<>(Sorted.NONE, Sorted::with, queue -> queue.smallest, Sorted::withoutSmallest);

    /**
     * The content of the queue: a treap, a search tree whose shape depends on its elements only, so that equal contents have
     * equal trees. Seidel and Aragon, "Randomized search trees", Algorithmica 16, 1996.
     */
    public static final class Sorted {

        private static final Sorted NONE = new Sorted(null, null);

        private final @Nullable Node root;
        private final @Nullable Object smallest;

        private Sorted(@Nullable Node root, @Nullable Object smallest) {
            this.root = root;
            this.smallest = smallest;
        }

        private static Sorted of(@Nullable Node root) {
            Node first = root;
            while (first != null && first.left != null) {
                first = first.left;
            }
            return first == null ? NONE : new Sorted(root, first.value);
        }

        private Sorted with(Object value) {
            return of(Node.with(root, value));
        }

        private Sorted withoutSmallest() {
            return root == null ? this : of(root.withoutFirst());
        }

        private List<Object> elements() {
            var elements = new ArrayList<Object>();
            if (root != null) {
                root.addTo(elements);
            }
            return elements;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Sorted that && Node.equal(root, that.root);
        }

        @Override
        public int hashCode() {
            return root == null ? 0 : root.hash;
        }

        @Override
        public String toString() {
            return elements().toString();
        }
    }

    /** An element, how often the queue has it, the smaller ones and the greater ones. */
    private static final class Node {

        private static final int GOLDEN_RATIO = 0x9E3779B9;

        final Object value;
        final int count;
        final @Nullable Node left;
        final @Nullable Node right;
        /** The same for equal contents, whatever the order in which they were added. */
        final int hash;

        Node(Object value, int count, @Nullable Node left, @Nullable Node right) {
            this.value = value;
            this.count = count;
            this.left = left;
            this.right = right;
            this.hash = count * rank(value) + (left == null ? 0 : left.hash) + (right == null ? 0 : right.hash);
        }

        /** Returns the number by which a node is above others. */
        private static int rank(Object value) {
            int mixed = value.hashCode() * GOLDEN_RATIO;
            return (mixed ^ mixed >>> 15) * GOLDEN_RATIO | 1;
        }

        private static boolean isAbove(Object one, Object other) {
            int order = Integer.compare(rank(one), rank(other));
            return order == 0 ? ValueOrder.compare(one, other) < 0 : order > 0;
        }

        static Node with(@Nullable Node node, Object value) {
            if (node == null) {
                return new Node(value, 1, null, null);
            }
            int order = ValueOrder.compare(value, node.value);
            if (order == 0) {
                return new Node(node.value, node.count + 1, node.left, node.right);
            }
            if (isAbove(value, node.value)) {
                return new Node(value, 1, below(node, value), above(node, value));
            }
            return order < 0
                    ? new Node(node.value, node.count, with(node.left, value), node.right)
                    : new Node(node.value, node.count, node.left, with(node.right, value));
        }

        /** Returns the elements that are smaller than {@code value}. */
        private static @Nullable Node below(@Nullable Node node, Object value) {
            if (node == null) {
                return null;
            }
            return ValueOrder.compare(node.value, value) < 0
                    ? new Node(node.value, node.count, node.left, below(node.right, value))
                    : below(node.left, value);
        }

        /** Returns the elements that are greater than {@code value}. */
        private static @Nullable Node above(@Nullable Node node, Object value) {
            if (node == null) {
                return null;
            }
            return ValueOrder.compare(node.value, value) > 0
                    ? new Node(node.value, node.count, above(node.left, value), node.right)
                    : above(node.right, value);
        }

        /** Returns the tree with one smallest element less. */
        @Nullable
        Node withoutFirst() {
            if (left != null) {
                return new Node(value, count, left.withoutFirst(), right);
            }
            return count > 1 ? new Node(value, count - 1, null, right) : right;
        }

        void addTo(List<Object> elements) {
            if (left != null) {
                left.addTo(elements);
            }
            elements.addAll(Collections.nCopies(count, value));
            if (right != null) {
                right.addTo(elements);
            }
        }

        static boolean equal(@Nullable Node one, @Nullable Node other) {
            if (one == null || other == null || one == other) {
                return one == other;
            }
            return one.hash == other.hash
                    && one.count == other.count
                    && one.value.equals(other.value)
                    && equal(one.left, other.left)
                    && equal(one.right, other.right);
        }
    }

    @Override
    public String name() {
        return "priority-queue";
    }

    @Override
    public Sorted initial() {
        return Sorted.NONE;
    }

    @Override
    public Object show(Sorted queue) {
        return queue.elements();
    }

    @Override
    public Transition<Sorted> certain(String f, @Nullable Object argument, @Nullable Object result) {
        return switch (f) {
            case "enqueue" -> OPERATIONS.put(ordered(FifoQueue.enqueued(argument, result)));
            case "dequeue" -> OPERATIONS.took(result);
            default -> throw FifoQueue.unknown(name(), f);
        };
    }

    @Override
    public Transition<Sorted> possible(String f, @Nullable Object argument) {
        return f.equals("dequeue") ? OPERATIONS.take() : certain(f, argument, null);
    }

    private static Object ordered(Object value) {
        if (ValueOrder.includes(value)) {
            return value;
        }
        throw new MisfitException("a priority queue has numbers, texts and lists of these, not " + Edn.text(value));
    }

    @Override
    public BitSet dispensable(List<Transition<Sorted>> certain, List<Transition<Sorted>> possible) {
        return OPERATIONS.dispensable(certain, possible);
    }
}
