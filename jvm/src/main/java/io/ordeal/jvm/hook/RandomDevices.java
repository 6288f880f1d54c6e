package io.ordeal.jvm.hook;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Overwrites what a program has read from {@code /dev/urandom} or {@code /dev/random} with bytes from the seed. The JDK calls it after each read of a file,
 * also while the JVM boots. Each method takes the result of the read, and returns the result for the program.
 */
public final class RandomDevices {

    private RandomDevices() {}

    public static int readByte(int value, @Nullable String path) {
        return isSeeded(path) ? Byte.toUnsignedInt(seeded(1)[0]) : value;
    }

    public static int readBytes(int count, @Nullable String path, byte[] bytes, int offset) {
        if (count > 0 && isSeeded(path)) {
            System.arraycopy(seeded(count), 0, bytes, offset, count);
        }
        return count;
    }

    public static int readBuffer(int count, @Nullable String path, ByteBuffer buffer) {
        if (count > 0 && isSeeded(path)) {
            buffer.put(buffer.position() - count, seeded(count));
        }
        return count;
    }

    private static byte[] seeded(int count) {
        byte[] bytes = new byte[count];
        Machine.nextBytes(bytes);
        return bytes;
    }

    private static boolean isSeeded(@Nullable String path) {
        return ("/dev/urandom".equals(path) || "/dev/random".equals(path) || "/dev/./urandom".equals(path))
                && Machine.nextBytes(new byte[0])
                && !isSecureRandom();
    }

    /** The JDK's own generators keep what they read for later simulations, and their results are replaced anyway. */
    private static boolean isSecureRandom() {
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            if (frame.getClassName().startsWith("sun.security.provider.")) {
                return true;
            }
        }
        return false;
    }
}
