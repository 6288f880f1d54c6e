package io.ordeal.junit.published;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.jspecify.annotations.Nullable;

/** A client of {@link ReplicatedMap}. */
record ReplicatedMapClient(HttpClient http, String host) {
    @Nullable
    String get(String key) throws IOException, InterruptedException {
        HttpResponse<String> answer = send(HttpRequest.newBuilder(), key, 404);
        return answer.statusCode() == 404 ? null : answer.body();
    }

    void put(String key, String value) throws IOException, InterruptedException {
        send(HttpRequest.newBuilder().PUT(BodyPublishers.ofString(value)), key, 204);
    }

    private HttpResponse<String> send(HttpRequest.Builder request, String key, int other)
            throws IOException, InterruptedException {
        var uri = URI.create("http://%s:8080/%s".formatted(host, key));
        HttpResponse<String> answer = http.send(request.uri(uri).build(), BodyHandlers.ofString());
        if (answer.statusCode() != 200 && answer.statusCode() != other) {
            throw new IOException("status " + answer.statusCode());
        }
        return answer;
    }
}
