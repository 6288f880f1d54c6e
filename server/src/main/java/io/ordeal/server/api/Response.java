package io.ordeal.server.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An HTTP response; the HTTP server adds length and connection headers.
 *
 * @param headers by name as sent; must not be modified afterwards
 * @param body must not be modified afterwards
 */
public record Response(int status, SortedMap<String, String> headers, byte[] body) {

    public Response {
        headers = Collections.unmodifiableSortedMap(headers);
    }

    /** Returns this response with another header. */
    public Response with(String header, String value) {
        var more = new TreeMap<>(headers);
        more.put(header, value);
        return new Response(status, more, body);
    }
}
