package io.ordeal.jvm.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ordeal.jvm.hook.HostFiles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Answers DNS queries (RFC 1035) for the names and addresses of the simulated hosts. Each host has it on a loopback address, as containers of Docker do, so no
 * fault reaches it.
 */
final class NameServer {

    static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.ofLiteral(HostFiles.NAME_SERVER), 53);

    private static final int HEADER = 12;
    private static final int LONGEST = 512;
    private static final int LONGEST_LABEL = 63;
    private static final int LONGEST_NAME = 255;

    // The flags of the header.
    private static final int RESPONSE = 0x8000;
    private static final int OPCODE = 0x7800;
    private static final int AUTHORITATIVE = 0x0400;
    private static final int RECURSION_DESIRED = 0x0100;
    private static final int RECURSION_AVAILABLE = 0x0080;
    private static final int NO_SUCH_NAME = 3;

    // The types and the class of records.
    private static final int A = 1;
    private static final int PTR = 12;
    private static final int ANY = 255;
    private static final short INTERNET = 1;

    /** A compressed name that points at the name in the question. */
    private static final short SAME_NAME = (short) (0xc000 | HEADER);

    private static final int TTL_SECONDS = 600;

    private NameServer() {}

    @SuppressWarnings("ArrayRecordComponent") // Records are never compared.
    private record ResourceRecord(int type, byte[] data) {}

    /** Returns the response; empty if the bytes are not a standard query with one question. */
    static Optional<byte[]> answer(VirtualNetwork network, byte[] bytes) {
        ByteBuffer query = ByteBuffer.wrap(bytes);
        try {
            short id = query.getShort();
            int flags = query.getChar();
            boolean isStandard = (flags & (RESPONSE | OPCODE)) == 0 && query.getShort() == 1 && bytes.length > HEADER;
            String name = isStandard ? readName(query.position(HEADER)) : null;
            if (name == null) {
                return Optional.empty();
            }
            int type = query.getChar();
            query.getShort(); // the class
            Optional<ResourceRecord> known = find(network, name);
            Optional<ResourceRecord> answer = known.filter(record -> record.type == type || type == ANY);
            int result = RESPONSE | AUTHORITATIVE | RECURSION_AVAILABLE | (known.isEmpty() ? NO_SUCH_NAME : 0);
            ByteBuffer response = ByteBuffer.allocate(LONGEST)
                    .putShort(id)
                    .putShort((short) (result | (flags & RECURSION_DESIRED)))
                    .putShort((short) 1)
                    .putShort((short) (answer.isPresent() ? 1 : 0))
                    .putInt(0)
                    .put(bytes, HEADER, query.position() - HEADER);
            answer.ifPresent(record -> response.putShort(SAME_NAME)
                    .putShort((short) record.type)
                    .putShort(INTERNET)
                    .putInt(TTL_SECONDS)
                    .putShort((short) record.data.length)
                    .put(record.data));
            return Optional.of(Arrays.copyOf(response.array(), response.position()));
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    /** Returns null if it is not a valid name. */
    private static @Nullable String readName(ByteBuffer query) {
        var name = new StringJoiner(".");
        for (int length = query.get(); length != 0; length = query.get()) {
            if (length < 0 || length > LONGEST_LABEL || name.length() + length >= LONGEST_NAME) {
                return null;
            }
            var label = new byte[length];
            query.get(label);
            name.add(new String(label, ISO_8859_1));
        }
        return name.toString();
    }

    /** Returns the one record that a name has. */
    private static Optional<ResourceRecord> find(VirtualNetwork network, String name) {
        var addresses = new TreeMap<>(Map.of("localhost", Host.LOOPBACK));
        network.hosts().forEach(host -> addresses.put(host.name(), host.address()));
        for (var host : addresses.entrySet()) {
            List<String> numbers = List.of(host.getValue().getHostAddress().split("[.]", -1));
            if (name.equalsIgnoreCase(host.getKey())) {
                return Optional.of(new ResourceRecord(A, host.getValue().getAddress()));
            }
            if (name.equalsIgnoreCase(String.join(".", numbers.reversed()) + ".in-addr.arpa")) {
                return Optional.of(new ResourceRecord(PTR, encode(host.getKey())));
            }
        }
        return Optional.empty();
    }

    private static byte[] encode(String name) {
        var labels = new StringBuilder();
        for (String label : name.split("[.]", -1)) {
            labels.append((char) label.length()).append(label);
        }
        return labels.append('\0').toString().getBytes(ISO_8859_1);
    }
}
