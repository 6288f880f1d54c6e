package io.ordeal.jvm.net;

import io.ordeal.jvm.hook.Descriptor;
import io.ordeal.jvm.hook.Kernel;
import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A level-triggered epoll(7). A wait only looks at the descriptors that have reported events, however many it watches. */
final class Epoll extends OpenDescriptor implements Kernel.EventPoll {

    private static final int ADD = 1;
    private static final int DELETE = 2;
    private static final int ONE_SHOT = 1 << 30;
    private static final int ENOENT = 2;
    private static final int EEXIST = 17;

    /** Netty polls through the last microseconds before a timer is due. Time stands still while it runs, so it gives way after this many polls. */
    private static final int MOST_POLLS = 4;

    /** The interests that have had events, oldest first. Some may have none by now. */
    private final ArrayDeque<Interest> candidates = new ArrayDeque<>();

    /** The result of the last wait: the number of each descriptor, and its events. */
    private int[] collected = new int[8];

    private int polls;

    /** The events of one descriptor that this epoll watches. */
    final class Interest {
        private final OpenDescriptor target;
        private int wanted;
        private boolean queued;

        private Interest(OpenDescriptor target) {
            this.target = target;
        }

        private Epoll owner() {
            return Epoll.this;
        }

        private int ready() {
            return target.events() & wanted;
        }

        void changed(int events) {
            if ((events & wanted) != 0) {
                if (!queued) {
                    queued = true;
                    candidates.add(this);
                }
                Epoll.this.changed();
            }
        }

        void remove() {
            wanted = 0;
            target.interests().remove(this);
        }
    }

    Epoll(Host host) {
        super(host);
    }

    @Override
    public int control(int operation, Descriptor descriptor, int events) {
        var target = (OpenDescriptor) descriptor;
        Interest interest = find(target);
        if (interest == null) {
            if (operation != ADD) {
                return ENOENT;
            }
            interest = new Interest(target);
            target.interests().add(interest);
        } else if (operation == ADD) {
            return EEXIST;
        }
        if (operation == DELETE) {
            interest.remove();
        } else {
            interest.wanted = events | ALWAYS;
            interest.changed(target.events());
        }
        return 0;
    }

    private @Nullable Interest find(OpenDescriptor target) {
        for (Interest interest : target.interests()) {
            if (interest.owner() == this) {
                return interest;
            }
        }
        return null;
    }

    @Override
    public int events() {
        while (!candidates.isEmpty() && candidates.element().ready() == 0) {
            candidates.remove().queued = false;
        }
        return candidates.isEmpty() ? 0 : IN;
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck") // The simulation is the scheduler.
    public int awaitEvents(int most, long nanos) {
        if (nanos != 0 && events() == 0) {
            polls = 0;
            poll(IN, nanos);
        } else if (++polls % MOST_POLLS == 0) {
            Thread.yield();
        }
        int count = 0;
        for (int left = candidates.size(); left > 0 && count < most; left--) {
            Interest interest = candidates.remove();
            int ready = interest.ready();
            interest.queued = ready != 0;
            if (ready != 0) {
                candidates.add(interest);
                collect(count++, interest, ready);
            }
        }
        return count;
    }

    private void collect(int index, Interest interest, int ready) {
        if (2 * index == collected.length) {
            collected = Arrays.copyOf(collected, 2 * collected.length);
        }
        collected[2 * index] = interest.target.number();
        collected[2 * index + 1] = ready;
        if ((interest.wanted & ONE_SHOT) != 0) {
            interest.wanted = 0;
        }
    }

    @Override
    public int collectedNumber(int index) {
        return collected[2 * index];
    }

    @Override
    public int collectedEvents(int index) {
        return collected[2 * index + 1];
    }

    @Override
    void release() {
        for (OpenDescriptor file : host().files()) {
            Interest interest = find(file);
            if (interest != null) {
                interest.remove();
            }
        }
    }
}
