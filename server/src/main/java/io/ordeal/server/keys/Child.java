package io.ordeal.server.keys;

import org.jspecify.annotations.Nullable;

/**
 * A named node of a directory, and at the same time a node of the directory's search tree: a persistent AVL tree, in
 * which a change copies the path to the root and shares the rest.
 */
public final class Child {

    private final Text name;
    private final KeyNode node;
    private final @Nullable Child left;
    private final @Nullable Child right;
    private final byte height;
    /** The earliest expiry in this subtree, including the contents of directories. */
    private final long earliest;

    private Child(Text name, KeyNode node, @Nullable Child left, @Nullable Child right) {
        this.name = name;
        this.node = node;
        this.left = left;
        this.right = right;
        this.height = (byte) (1 + Math.max(height(left), height(right)));
        this.earliest = Math.min(node.earliestExpiry(), Math.min(earliestExpiry(left), earliestExpiry(right)));
    }

    /** A copy with subtrees whose heights and expiries are those of the original's. It reads neither them nor the node, which is seldom cached. */
    private Child(Child original, @Nullable Child left, @Nullable Child right) {
        this.name = original.name;
        this.node = original.node;
        this.left = left;
        this.right = right;
        this.height = original.height;
        this.earliest = original.earliest;
    }

    public Text name() {
        return name;
    }

    public KeyNode node() {
        return node;
    }

    /** Whether listings omit it. */
    public boolean isHidden() {
        return name.byteAt(0) == '_';
    }

    @Nullable
    Child left() {
        return left;
    }

    @Nullable
    Child right() {
        return right;
    }

    static @Nullable Child find(@Nullable Child tree, Text name) {
        Child child = tree;
        while (child != null) {
            int order = name.compareTo(child.name);
            if (order == 0) {
                return child;
            }
            child = order < 0 ? child.left : child.right;
        }
        return null;
    }

    static Child with(@Nullable Child tree, Text name, KeyNode node) {
        if (tree == null) {
            return new Child(name, node, null, null);
        }
        int order = name.compareTo(tree.name);
        if (order == 0) {
            return new Child(tree.name, node, tree.left, tree.right);
        }
        Child old = order < 0 ? tree.left : tree.right;
        Child changed = with(old, name, node);
        Child left = order < 0 ? changed : tree.left;
        Child right = order < 0 ? tree.right : changed;
        return changed.height == height(old) && changed.earliest == earliestExpiry(old)
                ? new Child(tree, left, right)
                : tree.balanced(left, right);
    }

    static @Nullable Child without(@Nullable Child tree, Text name) {
        if (tree == null) {
            return null;
        }
        int order = name.compareTo(tree.name);
        if (order == 0) {
            return joined(tree.left, tree.right);
        }
        return order < 0
                ? tree.balanced(without(tree.left, name), tree.right)
                : tree.balanced(tree.left, without(tree.right, name));
    }

    /** Joins two trees whose heights differ by at most one. */
    private static @Nullable Child joined(@Nullable Child left, @Nullable Child right) {
        if (left == null) {
            return right;
        }
        if (right == null) {
            return left;
        }
        Child first = right;
        for (Child next = first.left; next != null; next = first.left) {
            first = next;
        }
        return first.balanced(left, without(right, first.name));
    }

    /** This child with these subtrees, whose heights differ by at most two, balanced. */
    private Child balanced(@Nullable Child below, @Nullable Child above) {
        int balance = height(below) - height(above);
        if (below != null && balance > 1) {
            Child top = height(below.left) >= height(below.right) || below.right == null
                    ? below
                    : below.right.withSubtrees(below.withSubtrees(below.left, below.right.left), below.right.right);
            return top.withSubtrees(top.left, withSubtrees(top.right, above));
        }
        if (above != null && balance < -1) {
            Child top = height(above.right) >= height(above.left) || above.left == null
                    ? above
                    : above.left.withSubtrees(above.left.left, above.withSubtrees(above.left.right, above.right));
            return top.withSubtrees(withSubtrees(below, top.left), top.right);
        }
        return withSubtrees(below, above);
    }

    private Child withSubtrees(@Nullable Child below, @Nullable Child above) {
        return new Child(name, node, below, above);
    }

    static long earliestExpiry(@Nullable Child tree) {
        return tree == null ? KeyNode.NEVER : tree.earliest;
    }

    /** The first child by name whose earliest expiry is {@code time}. */
    static Child expiringAt(@Nullable Child tree, long time) {
        Child child = tree;
        while (child != null) {
            if (earliestExpiry(child.left) == time) {
                child = child.left;
            } else if (child.node.earliestExpiry() == time) {
                return child;
            } else {
                child = child.right;
            }
        }
        throw new IllegalArgumentException("no node expires first at " + time);
    }

    /** A tree with these subtrees; null if their heights differ by more than one. */
    static @Nullable Child withSubtrees(Text name, KeyNode node, @Nullable Child below, @Nullable Child above) {
        return Math.abs(height(below) - height(above)) > 1 ? null : new Child(name, node, below, above);
    }

    static int height(@Nullable Child tree) {
        return tree == null ? 0 : tree.height;
    }

    @Override
    public String toString() {
        return name + "=" + node;
    }
}
