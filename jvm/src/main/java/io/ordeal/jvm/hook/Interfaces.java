package io.ordeal.jvm.hook;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The network interfaces of a simulated host. The methods have the names of those of {@link NetworkInterface} that they replace. */
public final class Interfaces {

    private static final String LOOPBACK = "lo";
    private static final int MTU = 1500;
    private static final int LOOPBACK_MTU = 65_536;

    private Interfaces() {}

    static InetAddress loopback() {
        return InetAddress.ofLiteral("127.0.0.1");
    }

    /** As on Linux, the loopback interface comes last. */
    public static NetworkInterface[] getAll() {
        InetAddress own = InetAddress.ofLiteral(Machine.address().getHostAddress());
        try {
            return new NetworkInterface[] {
                create("eth0", DatagramDescriptor.ETHERNET, binding(own, 16, InetAddress.ofLiteral("10.0.255.255"))),
                create(LOOPBACK, DatagramDescriptor.LOOPBACK, binding(loopback(), 8, null))
            };
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("programs cannot be simulated on Java " + Runtime.version(), e);
        }
    }

    private static InterfaceAddress binding(InetAddress address, int prefix, @Nullable InetAddress broadcast)
            throws ReflectiveOperationException {
        InterfaceAddress binding = empty(InterfaceAddress.class);
        set(binding, "address", address);
        set(binding, "maskLength", (short) prefix);
        set(binding, "broadcast", broadcast);
        return binding;
    }

    private static NetworkInterface create(String name, int index, InterfaceAddress binding)
            throws ReflectiveOperationException {
        NetworkInterface device = empty(NetworkInterface.class);
        set(device, "name", name);
        set(device, "displayName", name);
        set(device, "index", index);
        set(device, "addrs", new InetAddress[] {binding.getAddress()});
        set(device, "bindings", new InterfaceAddress[] {binding});
        set(device, "childs", new NetworkInterface[0]);
        return device;
    }

    private static <T> T empty(Class<T> type) throws ReflectiveOperationException {
        Constructor<T> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }

    private static void set(Object target, String name, @Nullable Object value) throws ReflectiveOperationException {
        Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        field.set(target, value);
    }

    public static boolean boundInetAddress0(InetAddress address) {
        return getByInetAddress0(address) != null;
    }

    public static @Nullable NetworkInterface getByName0(String name) {
        return Arrays.stream(getAll())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElse(null);
    }

    public static @Nullable NetworkInterface getByIndex0(int index) {
        return Arrays.stream(getAll())
                .filter(each -> each.getIndex() == index)
                .findFirst()
                .orElse(null);
    }

    public static @Nullable NetworkInterface getByInetAddress0(InetAddress address) {
        return Arrays.stream(getAll())
                .filter(each -> each.inetAddresses().anyMatch(address::equals))
                .findFirst()
                .orElse(null);
    }

    public static boolean isUp0(String name, int index) {
        return true;
    }

    public static boolean isLoopback0(String name, int index) {
        return name.equals(LOOPBACK);
    }

    public static boolean isP2P0(String name, int index) {
        return false;
    }

    public static boolean supportsMulticast0(String name, int index) {
        return !name.equals(LOOPBACK);
    }

    public static byte @Nullable [] getMacAddr0(byte @Nullable [] address, String name, int index) {
        return address == null ? null : new byte[] {2, 0, address[0], address[1], address[2], address[3]};
    }

    public static int getMTU0(String name, int index) {
        return name.equals(LOOPBACK) ? LOOPBACK_MTU : MTU;
    }
}
