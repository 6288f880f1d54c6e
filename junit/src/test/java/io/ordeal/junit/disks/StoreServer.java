package io.ordeal.junit.disks;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves sets by HTTP, each from a store of its own: {@code POST /WAYS/KEY/5} adds an element, {@code GET /WAYS/KEY} returns all. WAYS has
 * names of {@link Way}s with commas between them, of which the first number in the key chooses one. The process exits after an error of
 * the disk.
 */
public final class StoreServer {

    static final int PORT = 8080;

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private final Path data;
    private final Map<String, Slot> stores = new ConcurrentHashMap<>();

    private StoreServer(Path data) {
        this.data = data;
    }

    /** @param arguments the folder of the data */
    public static void main(String[] arguments) throws IOException {
        var server = new StoreServer(Path.of(arguments[0]));
        // With a hook, other threads go on for a moment after System.exit.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("exiting")));
        try (var listener = new ServerSocket(PORT, 200)) {
            while (true) {
                Socket socket = listener.accept();
                Thread.ofPlatform().daemon().start(() -> server.serve(socket));
            }
        }
    }

    /** Returns the way of a set. */
    static Way way(List<Way> ways, String key) {
        Matcher number = NUMBER.matcher(key);
        return ways.get(number.find() ? (int) (Long.parseLong(number.group()) % ways.size()) : 0);
    }

    private void serve(Socket socket) {
        try (socket;
                var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))) {
            socket.setTcpNoDelay(true);
            for (String request = in.readLine(); request != null; request = in.readLine()) {
                for (String header = in.readLine(); header != null && !header.isEmpty(); ) {
                    header = in.readLine();
                }
                String body = answer(request.split(" ", -1)[1].split("/", -1));
                String response =
                        "HTTP/1.1 200 OK\r\nContent-Length: " + (body.length() + 1) + "\r\n\r\n" + body + "\n";
                socket.getOutputStream().write(response.getBytes(US_ASCII));
            }
        } catch (IOException _) {
            // The client is gone.
        }
    }

    private String answer(String[] path) {
        if (path.length < 3) {
            return "ready";
        }
        try {
            Way way = way(Stream.of(path[1].split(",", -1)).map(Way::valueOf).toList(), path[2]);
            Store store = stores.computeIfAbsent(way + "-" + path[2], name -> new Slot(way, data.resolve(name)))
                    .store();
            if (path.length == 3) {
                return store.read().stream().map(String::valueOf).collect(joining(","));
            }
            store.add(Long.parseLong(path[3]));
        } catch (IOException | UncheckedIOException e) {
            System.out.println("disk error: " + e);
            System.exit(1);
        }
        // If System.exit returned, this would acknowledge what has failed.
        return "";
    }

    /** A store that is opened by its first request. */
    private static final class Slot {

        private final Way way;
        private final Path folder;
        private @Nullable Store store;

        Slot(Way way, Path folder) {
            this.way = way;
            this.folder = folder;
        }

        synchronized Store store() throws IOException {
            if (store == null) {
                Files.createDirectories(folder);
                Disk.sync(folder.getParent());
                store = way.open(folder);
            }
            return store;
        }
    }
}
