package io.ordeal.jvm.net;

import io.ordeal.jvm.hook.Kernel;

/** The eventfd(2) with which a thread wakes a selector. */
final class WakeupFlag extends OpenDescriptor implements Kernel.EventFlag {

    private boolean set;

    WakeupFlag(Host host) {
        super(host);
    }

    @Override
    public void set(boolean value) {
        set = value;
        changed();
    }

    @Override
    public int events() {
        return set ? IN : 0;
    }
}
