package io.ordeal.server.edge;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import java.util.List;
import java.util.Optional;

/** Validates the head of a request before it is interpreted. */
final class RequestValidator {

    private static final String HOST_PUNCTUATION = "!$%&()*+,-.:;=[']_~";

    private RequestValidator() {}

    /** The status for rejecting the request, if it is invalid; the connection must be closed then. */
    static Optional<HttpResponseStatus> error(HttpRequest head) {
        if (head.protocolVersion().majorVersion() != 1) {
            return Optional.of(HttpResponseStatus.HTTP_VERSION_NOT_SUPPORTED);
        }
        if (!hasValidHost(head)) {
            return Optional.of(HttpResponseStatus.BAD_REQUEST);
        }
        String expectation = head.headers().get(HttpHeaderNames.EXPECT, "");
        return expectation.isEmpty() || HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expectation)
                ? Optional.empty()
                : Optional.of(HttpResponseStatus.EXPECTATION_FAILED);
    }

    /** Whether the client awaits {@code 100 Continue} before it sends the body (RFC 9110, 10.1.1). */
    static boolean expectsContinue(HttpRequest head) {
        return HttpUtil.is100ContinueExpected(head)
                && (HttpUtil.isTransferEncodingChunked(head) || HttpUtil.getContentLength(head, 0) > 0);
    }

    /** Exactly one valid host; it may only be missing in HTTP/1.0 (RFC 9112, 3.2). */
    private static boolean hasValidHost(HttpRequest head) {
        List<String> hosts = head.headers().getAll(HttpHeaderNames.HOST);
        boolean mayBeMissing = head.protocolVersion().minorVersion() == 0;
        return hosts.isEmpty() ? mayBeMissing : hosts.size() == 1 && isValidHost(hosts.getFirst());
    }

    private static boolean isValidHost(String host) {
        for (int position = 0; position < host.length(); position++) {
            char next = host.charAt(position);
            if (next >= 0x80 || (!Character.isLetterOrDigit(next) && HOST_PUNCTUATION.indexOf(next) < 0)) {
                return false;
            }
        }
        return true;
    }
}
