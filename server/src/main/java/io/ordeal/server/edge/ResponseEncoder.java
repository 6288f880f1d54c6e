package io.ordeal.server.edge;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.ordeal.server.api.Response;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes responses for the wire (RFC 9112). Head and a short body share one buffer, so that one system call sends
 * them.
 */
final class ResponseEncoder {

    private static final int TYPICAL_HEAD_BYTES = 256;

    /** Longer bodies are not copied. */
    private static final int SHORT_BYTES = 16 << 10;

    private static volatile FormattedDate latest = new FormattedDate(Long.MIN_VALUE, "");

    /** The {@code Date} header of a second since 1970. */
    private record FormattedDate(long second, String date) {}

    private ResponseEncoder() {}

    static ByteBuf encode(Response response, IncomingRequest.Framing framing, ByteBufAllocator allocator) {
        boolean noBody = response.status() == 204 || response.status() == 304;
        StringBuilder head = startHead(response, framing.version());
        if (!noBody) {
            field(head, "Content-Length", Integer.toString(response.body().length));
        }
        connection(head, framing.version(), framing.keepAlive());
        byte[] body = framing.isHead() || noBody ? new byte[0] : response.body();
        return join(head, body, allocator);
    }

    /** The head of a response whose body follows in parts. */
    static ByteBuf encodeHead(Response response, IncomingRequest.Framing framing, ByteBufAllocator allocator) {
        StringBuilder head = startHead(response, framing.version());
        if (framing.isChunked()) {
            field(head, "Transfer-Encoding", "chunked");
        }
        connection(head, framing.version(), framing.keepsAliveWhenStreaming());
        return join(head, new byte[0], allocator);
    }

    /** A part of a streamed body. */
    static ByteBuf encodePart(byte[] bytes, IncomingRequest.Framing framing) {
        if (!framing.isChunked() || bytes.length == 0) {
            return Unpooled.wrappedBuffer(bytes);
        }
        return Unpooled.wrappedBuffer(ascii(Integer.toHexString(bytes.length) + "\r\n"), bytes, ascii("\r\n"));
    }

    /** Ends a streamed body. */
    static ByteBuf encodeEnd(IncomingRequest.Framing framing) {
        return framing.isChunked() ? Unpooled.wrappedBuffer(ascii("0\r\n\r\n")) : Unpooled.EMPTY_BUFFER;
    }

    /** The interim response that a client awaits before it sends the body (RFC 9110, 15.2.1). */
    static ByteBuf encodeContinue() {
        return Unpooled.wrappedBuffer(ascii("HTTP/1.1 100 Continue\r\n\r\n"));
    }

    /** The response to a malformed request; the connection is closed after it. */
    static ByteBuf encodeError(HttpResponseStatus status, ByteBufAllocator allocator) {
        byte[] body = ascii(status.toString());
        var headers = new TreeMap<>(Map.of("Content-Type", "text/plain; charset=utf-8"));
        var framing = new IncomingRequest.Framing(false, HttpVersion.HTTP_1_1, false);
        return encode(new Response(status.code(), headers, body), framing, allocator);
    }

    /** The response above {@link HttpLimits#inFlight}. The request was not processed and can be repeated. */
    static Response overloaded() {
        var headers = new TreeMap<>(Map.of("Content-Type", "text/plain; charset=utf-8", "Retry-After", "1"));
        return new Response(503, headers, ascii("too many requests in flight\n"));
    }

    private static StringBuilder startHead(Response response, HttpVersion version) {
        var head = new StringBuilder(TYPICAL_HEAD_BYTES);
        HttpResponseStatus status = HttpResponseStatus.valueOf(response.status());
        head.append(version.text())
                .append(' ')
                .append(status.codeAsText())
                .append(' ')
                .append(status.reasonPhrase())
                .append("\r\n");
        response.headers().forEach((name, value) -> field(head, name, value));
        field(head, "Date", date());
        return head;
    }

    private static void field(StringBuilder head, String name, String value) {
        head.append(name).append(": ").append(value).append("\r\n");
    }

    private static void connection(StringBuilder head, HttpVersion version, boolean keepAlive) {
        if (!keepAlive) {
            field(head, "Connection", "close");
        } else if (version.equals(HttpVersion.HTTP_1_0)) {
            field(head, "Connection", "keep-alive");
        }
    }

    private static ByteBuf join(StringBuilder head, byte[] body, ByteBufAllocator allocator) {
        byte[] bytes = head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
        if (body.length > SHORT_BYTES) {
            return Unpooled.wrappedBuffer(bytes, body);
        }
        return allocator
                .directBuffer(bytes.length + body.length)
                .writeBytes(bytes)
                .writeBytes(body);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String date() {
        long second = System.currentTimeMillis() / 1000;
        FormattedDate known = latest;
        if (known.second() != second) {
            known = new FormattedDate(second, date(second));
            latest = known;
        }
        return known.date();
    }

    /** Formats a second since 1970 (RFC 9110, 5.6.7). A pattern with names of days and months would load the data of locales. */
    static String date(long second) {
        String date = DateTimeFormatter.RFC_1123_DATE_TIME.format(
                Instant.ofEpochSecond(second).atOffset(ZoneOffset.UTC));
        boolean oneDigit = date.charAt("Thu, 1".length()) == ' ';
        return oneDigit ? date.replace(", ", ", 0") : date;
    }
}
