package io.ordeal.jvm.net;

import java.net.SocketException;

/** The socket options that the JDK uses, with their numbers in setsockopt(2) and Linux's defaults. */
enum SocketSetting {
    REUSE_ADDRESS(1, 2, 0),
    BROADCAST(1, 6, 0),
    /** Zero until a program sets it. */
    SEND_BUFFER(1, 7, 0),
    /** Zero until a program sets it. */
    RECEIVE_BUFFER(1, 8, 0),
    KEEP_ALIVE(1, 9, 0),
    URGENT_INLINE(1, 10, 0),
    /** In seconds; negative if it is off. */
    LINGER(1, 13, -1),
    REUSE_PORT(1, 15, 0),
    INCOMING_NAPI_ID(1, 56, 0),
    TYPE_OF_SERVICE(0, 1, 0),
    DONT_FRAGMENT(0, 10, 0),
    MULTICAST_TTL(0, 33, 1),
    MULTICAST_LOOP(0, 34, 1),
    NO_DELAY(6, 1, 0),
    KEEP_IDLE(6, 4, 7200),
    KEEP_INTERVAL(6, 5, 75),
    KEEP_COUNT(6, 6, 9),
    QUICK_ACK(6, 12, 1),
    MULTICAST_HOPS_V6(41, 18, 1),
    MULTICAST_LOOP_V6(41, 19, 1),
    TRAFFIC_CLASS_V6(41, 67, 0);

    // Linux's limits for what a program may set. The sizes are half of what the kernel reserves.
    private static final int LEAST_SEND_BUFFER = 2304;
    private static final int LEAST_RECEIVE_BUFFER = 1152;
    private static final int LARGEST_BUFFER = 4 << 20;
    private static final int MOST_SECONDS = 32_767;
    private static final int MOST_PROBES = 127;

    private final int level;
    private final int number;
    private final int initial;

    SocketSetting(int level, int number, int initial) {
        this.level = level;
        this.number = number;
        this.initial = initial;
    }

    static SocketSetting of(int level, int number) throws SocketException {
        for (SocketSetting setting : values()) {
            if (setting.level == level && setting.number == number) {
                return setting;
            }
        }
        throw new SocketException("Protocol not available");
    }

    int initial() {
        return initial;
    }

    /** Returns the value that the kernel keeps when a program sets one. */
    int kept(int value) throws SocketException {
        return switch (this) {
            case SEND_BUFFER -> Math.clamp(value, LEAST_SEND_BUFFER, LARGEST_BUFFER);
            case RECEIVE_BUFFER -> Math.clamp(value, LEAST_RECEIVE_BUFFER, LARGEST_BUFFER);
            case KEEP_IDLE, KEEP_INTERVAL -> within(value, MOST_SECONDS);
            case KEEP_COUNT -> within(value, MOST_PROBES);
            default -> value;
        };
    }

    private static int within(int value, int most) throws SocketException {
        if (value < 1 || value > most) {
            throw new SocketException("Invalid argument");
        }
        return value;
    }
}
