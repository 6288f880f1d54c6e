package io.ordeal.server.api;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An HTTP request with nothing decoded.
 *
 * @param method in upper case
 * @param target path and query of the request line
 * @param headers by name in lower case; the first value of repeated headers. Must not be modified afterwards
 * @param body must not be modified afterwards
 */
public record Request(String method, String target, SortedMap<String, String> headers, byte[] body) {

    public Request {
        headers = Collections.unmodifiableSortedMap(headers);
    }

    /** A request without headers or body. */
    public static Request of(String method, String target) {
        return new Request(method, target, new TreeMap<>(), new byte[0]);
    }

    /** A request with an encoded form as its body. */
    public static Request form(String method, String target, String form) {
        var headers = Map.of("content-type", "application/x-www-form-urlencoded");
        return new Request(
                method, target, new TreeMap<>(headers), form.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }
}
