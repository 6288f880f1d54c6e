package io.ordeal.histories.search.frontier;

/**
 * How exactly a frontier is kept.
 *
 * @param crashes how crashed operations are counted
 * @param beam how many configurations are kept at most
 * @param sparing whether crashed operations are applied only where no configuration passes a return without
 */
public record SearchMode(Crashes crashes, int beam, boolean sparing, Prunings prunings) {

    /** How the crashed operations that were applied are counted. */
    public enum Crashes {
        /** By kind. */
        COUNTED,
        /** By the sum of their weights: cheaper to compare, but it may drop the configuration that leads further. */
        WEIGHED,
        /** Not at all, as if there were any number of each kind that was invoked. */
        UNLIMITED
    }

    /**
     * Which branches the search leaves out because another one certainly leads as far. Each is sound by itself: without it
     * the verdict is the same, and costs more.
     *
     * @param earliestFirst of equal pending operations, all or none of them linearized, only the one that returns first is
     *     applied: where a linearization applies another one, the two can trade places, since both are pending until the
     *     earlier return. Likewise a pending operation is applied before an equal crashed one
     * @param usefulOnly an operation that sets the state, and is not the returning one, is applied only if that state
     *     allows another operation to be linearized or applied. Otherwise the next change overwrites it, and absorbs it
     *     unapplied
     * @param lookAhead a state is not left while a pending or future operation needs it that returns before any other can
     *     produce it again; and what only leads to states that are not needed any more is not applied. Uses the future, so
     *     a dead end may come before the return that cannot be linearized
     * @param substitution what one configuration has applied more than another is made up for by what it has applied less:
     *     an operation that sets a state can replace each that leads there from a certain state
     * @param commuting an operation whose effect only the model knows is not applied before a returning one if it could as
     *     well come after: then it can be applied at the next return
     */
    public record Prunings(
            boolean earliestFirst, boolean usefulOnly, boolean lookAhead, boolean substitution, boolean commuting) {

        public static final Prunings ALL = new Prunings(true, true, true, true, true);

        static final Prunings NONE = new Prunings(false, false, false, false, false);

        /** The same without {@link #lookAhead}. */
        public Prunings withoutLookAhead() {
            return new Prunings(earliestFirst, usefulOnly, false, substitution, commuting);
        }
    }

    /** Keeps everything: decides both ways. */
    public static SearchMode exact(Prunings prunings) {
        return new SearchMode(Crashes.COUNTED, Integer.MAX_VALUE, false, prunings);
    }

    /** Keeps some configurations: an end that is reached proves the history linearizable, a dead end proves nothing. */
    public static SearchMode narrow(int beam, boolean sparing, Prunings prunings) {
        return new SearchMode(Crashes.WEIGHED, beam, sparing, prunings);
    }

    /** The same, with crashed operations counted by kind. */
    public static SearchMode counting(int beam, Prunings prunings) {
        return new SearchMode(Crashes.COUNTED, beam, false, prunings);
    }

    /**
     * Allows more than there is: a dead end proves the history not linearizable, an end that is reached proves nothing.
     * Only for automata that never ask the model: others may have infinitely many states.
     */
    public static SearchMode generous(Prunings prunings) {
        return new SearchMode(Crashes.UNLIMITED, Integer.MAX_VALUE, false, prunings);
    }

    /** Returns whether only an end that is reached proves something. */
    boolean isNarrow() {
        return beam != Integer.MAX_VALUE;
    }

    /** Returns the same mode with at most {@code most} configurations; if it reaches the end, this one does, too. */
    public SearchMode narrowed(int most) {
        return new SearchMode(crashes == Crashes.COUNTED ? Crashes.WEIGHED : crashes, most, sparing, prunings);
    }
}
