package io.ordeal.server.keys;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The latest events, for watches that start in the past. Covers a certain number of the last indices, including those
 * without an event for watchers. Immutable; successive versions share one array as long as it has room. Not
 * thread-safe.
 */
public final class EventHistory {

    /** The usual number of indices, which is that of etcd. */
    public static final int CAPACITY = 1000;

    private final SharedEvents events;
    private final long last;

    private EventHistory(SharedEvents events, long last) {
        this.events = events;
        this.last = last;
    }

    public static EventHistory empty() {
        return empty(CAPACITY);
    }

    /** @param capacity number of indices that it covers at most */
    public static EventHistory empty(int capacity) {
        return emptyUpTo(0, capacity);
    }

    /** A history up to {@code index} without events. */
    static EventHistory emptyUpTo(long index, int capacity) {
        return new EventHistory(new SharedEvents(index, capacity), index);
    }

    /** The latest index covered; 0 for an empty history. */
    public long last() {
        return last;
    }

    /** The oldest index covered; earlier events are discarded. */
    public long oldest() {
        return Math.max(1, last - events.capacity + 1);
    }

    /** Returns the history with the events of a command. */
    public EventHistory after(Applied applied) {
        EventHistory history = this;
        for (Change change : applied.changes()) {
            history = history.with(change.event());
        }
        return history.skipTo(applied.next().index());
    }

    /** Returns the history with the next event. */
    EventHistory with(KeyEvent event) {
        return with(event, event.index());
    }

    /** Returns the history extended to {@code index} without events. */
    public EventHistory skipTo(long index) {
        EventHistory history = this;
        while (history.last < index) {
            history = history.with(null, history.last + 1);
        }
        return history;
    }

    private EventHistory with(@Nullable KeyEvent event, long index) {
        if (index != last + 1) {
            throw new IllegalArgumentException("index " + index + " does not follow " + last);
        }
        SharedEvents target = events.hasRoomAfter(last) ? events : new SharedEvents(events, oldest(), last);
        target.add(event);
        return new EventHistory(target, index);
    }

    /** The event with this index, if it is covered and has one. */
    public Optional<KeyEvent> at(long index) {
        return index < oldest() || index > last ? Optional.empty() : Optional.ofNullable(events.at(index));
    }

    /** The event with this index, which must be covered; null if it has none. */
    @Nullable
    KeyEvent eventAt(long index) {
        return events.at(index);
    }

    /**
     * The first event from index {@code from} on that matches {@code scope}.
     *
     * @param from not before {@link #oldest}
     */
    public Optional<KeyEvent> next(WatchScope scope, long from) {
        for (long index = from; index <= last; index++) {
            KeyEvent event = events.at(index);
            if (event != null && scope.matches(event)) {
                return Optional.of(event);
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean equals(Object other) {
        if (!(other instanceof EventHistory history) || last != history.last) {
            return false;
        }
        for (long index = oldest(); index <= last; index++) {
            if (!Objects.equals(events.at(index), history.events.at(index))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(last);
    }

    @Override
    public String toString() {
        return "history from " + oldest() + " to " + last;
    }

    /** The array shared by versions of a history; each version uses the part up to its last index. */
    private static final class SharedEvents {

        private final int capacity;
        private final @Nullable KeyEvent[] slots;
        /** The index of the first slot. */
        private final long first;

        private int used;

        /** Covers the indices up to {@code last}, without events. */
        SharedEvents(long last, int capacity) {
            this.capacity = capacity;
            // More slots mean less copying, but more discarded events in memory.
            slots = new @Nullable KeyEvent[capacity + capacity / 4 + 1];
            used = (int) Math.min(capacity, last);
            first = last - used + 1;
        }

        /** Copies the events from {@code oldest} on. */
        SharedEvents(SharedEvents source, long oldest, long last) {
            capacity = source.capacity;
            slots = new @Nullable KeyEvent[source.slots.length];
            first = oldest;
            used = (int) (last - oldest + 1);
            System.arraycopy(source.slots, (int) (oldest - source.first), slots, 0, used);
        }

        boolean hasRoomAfter(long last) {
            return first + used == last + 1 && used < slots.length;
        }

        void add(@Nullable KeyEvent event) {
            slots[used++] = event;
        }

        @Nullable
        KeyEvent at(long index) {
            return slots[(int) (index - first)];
        }
    }
}
