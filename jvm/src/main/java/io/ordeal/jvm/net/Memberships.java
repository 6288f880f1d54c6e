package io.ordeal.jvm.net;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The multicast groups that one socket has joined, with their filters for sources. The JDK has checked that each change is allowed. */
final class Memberships {

    private final List<Entry> joined = new ArrayList<>();
    private final List<Entry> blocked = new ArrayList<>();

    /** @param source null for all sources */
    private record Entry(
            InetAddress group, int device, @Nullable InetAddress source) {}

    void setMember(boolean member, InetAddress group, int device, @Nullable InetAddress source) {
        var entry = new Entry(group, device, source);
        if (member) {
            joined.add(entry);
        } else {
            joined.remove(entry);
            blocked.removeIf(each -> each.group.equals(group) && each.device == device);
        }
    }

    void setBlocked(boolean isBlocked, InetAddress group, int device, InetAddress source) {
        var entry = new Entry(group, device, source);
        blocked.remove(entry);
        if (isBlocked) {
            blocked.add(entry);
        }
    }

    /** Returns whether the socket gets a datagram to a group that arrives on an interface. */
    boolean admits(InetAddress group, int device, InetAddress source) {
        var exact = new Entry(group, device, source);
        return joined.contains(exact) || (joined.contains(new Entry(group, device, null)) && !blocked.contains(exact));
    }
}
