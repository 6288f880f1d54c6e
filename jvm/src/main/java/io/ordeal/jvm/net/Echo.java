package io.ordeal.jvm.net;

import java.net.InetAddress;

/** An echo request of ICMP, which is readable once its reply has arrived. A host replies even if its process has ended or is paused. */
final class Echo extends OpenDescriptor {

    /** The JDK sends a request in each such time. */
    private static final long INTERVAL_NANOS = 1_000_000_000;

    private boolean answered;

    private Echo(Host host) {
        super(host);
    }

    /** Returns whether the host with an address replies in time. */
    static boolean isAnswered(Host from, InetAddress address, long nanos) {
        VirtualNetwork network = from.network();
        Host to = network.route(from, address);
        var echo = new Echo(from);
        long left = nanos;
        do {
            if (to != null) {
                network.sendPacket(from, to, () -> network.sendPacket(to, from, echo::answer));
            }
            echo.poll(IN, Math.min(left, INTERVAL_NANOS));
            left -= INTERVAL_NANOS;
        } while (!echo.answered && left > 0);
        echo.close();
        return echo.answered;
    }

    private void answer() {
        answered = true;
        changed();
    }

    @Override
    public int events() {
        return answered ? IN : 0;
    }
}
