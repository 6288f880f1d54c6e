package io.ordeal.jvm.hook;

import java.nio.charset.StandardCharsets;

/**
 * Lets programs read the simulation's {@code /etc/hosts} and {@code /etc/resolv.conf}. Resolvers such as Netty's read these files themselves, and do not ask
 * the JDK.
 */
public final class NameFiles {

    public static final String HOSTS = "/etc/hosts";
    public static final String RESOLVER = "/etc/resolv.conf";

    private NameFiles() {}

    /** Returns the path of the file that a program gets when it opens {@code path}. */
    public static String redirect(String path) {
        return (path.equals(HOSTS) || path.equals(RESOLVER)) && Machine.simulatesFiles()
                ? SocketCalls.kernel().nameFile(path)
                : path;
    }

    public static byte[] redirect(byte[] path) {
        if ((path.length != HOSTS.length() && path.length != RESOLVER.length()) || !Machine.isSimulated()) {
            return path;
        }
        String named = new String(path, StandardCharsets.ISO_8859_1);
        String opened = redirect(named);
        return opened.equals(named) ? path : opened.getBytes(StandardCharsets.UTF_8);
    }
}
