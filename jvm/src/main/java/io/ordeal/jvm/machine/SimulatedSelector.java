package io.ordeal.jvm.machine;

import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Waits for channels. Its sets keep the order of registration, so that nothing depends on hash codes. */
final class SimulatedSelector extends AbstractSelector {

    /** Netty polls through the last microseconds before a timer is due. After so many polls it lets time pass, which stands still while it runs. */
    private static final int MOST_POLLS = 4;

    private final Set<Key> keys = new LinkedHashSet<>();
    private final Set<SelectionKey> selected = new LinkedHashSet<>();
    private final Signal changed = new Signal();
    /** The keys once more, since each poll goes through them. */
    private Key[] polled = {};

    private boolean woken;
    private int polls;

    /** A channel that can be selected. */
    interface Selectable {

        /** Returns what it is ready for, as {@link SelectionKey} numbers it. */
        int ready();

        Signal changed();
    }

    SimulatedSelector(SelectorProvider provider) {
        super(provider);
    }

    private final class Key extends AbstractSelectionKey {

        private final AbstractSelectableChannel channel;
        private final Selectable selectable;
        private int interest;
        private int ready;

        Key(AbstractSelectableChannel channel, int interest) {
            this.channel = channel;
            this.selectable = (Selectable) channel;
            this.interest = interest;
        }

        @Override
        public SelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return SimulatedSelector.this;
        }

        @Override
        public int interestOps() {
            requireValid();
            return interest;
        }

        @Override
        public SelectionKey interestOps(int operations) {
            requireValid();
            if ((operations & ~channel.validOps()) != 0) {
                throw new IllegalArgumentException("this channel has no such operations: " + operations);
            }
            interest = operations;
            changed.raise();
            return this;
        }

        @Override
        public int readyOps() {
            requireValid();
            return ready;
        }

        private void requireValid() {
            if (!isValid()) {
                throw new CancelledKeyException();
            }
        }

        /** Returns whether it became ready for more. */
        private boolean update() {
            int now = isValid() ? selectable.ready() & interest : 0;
            if (now == 0) {
                return false;
            }
            int before = selected.add(this) ? 0 : ready;
            ready = before | now;
            return ready != before;
        }
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int operations, Object attachment) {
        var key = new Key(channel, operations);
        key.attach(attachment);
        keys.add(key);
        polled = keys.toArray(Key[]::new);
        changed.follow(key.selectable.changed());
        changed.raise();
        return key;
    }

    @Override
    public Set<SelectionKey> keys() {
        requireOpen();
        return Collections.unmodifiableSet(keys);
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        requireOpen();
        return selected;
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck") // The simulation is the scheduler.
    public int selectNow() {
        requireOpen();
        if (++polls % MOST_POLLS == 0) {
            Thread.yield();
        }
        woken = false;
        return update();
    }

    @Override
    public int select() throws IOException {
        return select(0);
    }

    @Override
    public int select(long timeout) throws IOException {
        requireOpen();
        polls = 0;
        long deadline = Signal.deadline(timeout);
        int updated = update();
        try {
            begin();
            while (updated == 0
                    && !woken
                    && isOpen()
                    && !Thread.currentThread().isInterrupted()
                    && changed.await(deadline)) {
                updated = update();
            }
        } finally {
            end();
        }
        woken = false;
        return updated;
    }

    private int update() {
        if (!cancelledKeys().isEmpty()) {
            List.copyOf(cancelledKeys()).forEach(cancelled -> forget((Key) cancelled));
            cancelledKeys().clear();
        }
        int updated = 0;
        for (Key key : polled) {
            updated += key.update() ? 1 : 0;
        }
        return updated;
    }

    private void forget(Key key) {
        deregister(key);
        changed.unfollow(key.selectable.changed());
        keys.remove(key);
        polled = keys.toArray(Key[]::new);
        selected.remove(key);
    }

    @Override
    public Selector wakeup() {
        woken = true;
        changed.raise();
        return this;
    }

    @Override
    protected void implCloseSelector() {
        wakeup();
        List.copyOf(keys).forEach(this::forget);
    }

    private void requireOpen() {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
    }
}
