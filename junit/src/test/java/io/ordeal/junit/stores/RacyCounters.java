package io.ordeal.junit.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A server of counters with a thread for each client. A request has a way, a key and an amount. The answer is the new value. */
public final class RacyCounters {

    static final int PORT = 7000;

    private static final Map<String, Counter> COUNTERS = new ConcurrentHashMap<>();

    /** How a counter is changed. */
    enum Way {
        FIELD(false),
        ARRAY(false),
        SYNCHRONIZED_GET_AND_SET(false),
        ATOMIC_GET_AND_SET(false),
        FILE_REPLACED(false),
        /** Only changes take a lock. A reader may see the file empty. */
        FILE_REWRITTEN(false),
        LOCKED_FIELD(true),
        COMPARE_AND_SET(true),
        LOCKED_FILE(true);

        final boolean correct;

        Way(boolean correct) {
            this.correct = correct;
        }
    }

    private RacyCounters() {}

    public static void main(String[] arguments) throws IOException {
        try (var server = new ServerSocket(PORT)) {
            while (true) {
                Socket client = server.accept();
                new Thread(() -> serve(client, Path.of(arguments[0]))).start();
            }
        }
    }

    private static void serve(Socket client, Path data) {
        try (client;
                var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
                var out = new PrintWriter(client.getOutputStream(), true, UTF_8)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] parts = line.split(" ", -1);
                Counter counter = COUNTERS.computeIfAbsent(parts[0] + parts[1], key -> new Counter(data.resolve(key)));
                long amount = Long.parseLong(parts[2]);
                if (amount != 0) {
                    counter.add(Way.valueOf(parts[0]), amount);
                }
                out.println(counter.read());
            }
        } catch (IOException e) {
            // The client has gone.
        }
    }

    /** Has a place for each way. All but one of them stay at 0. */
    private static final class Counter {
        private final Path file;
        private final long[] array = new long[1];
        private final AtomicLong atomic = new AtomicLong();
        private long field;

        Counter(Path file) {
            this.file = file;
        }

        void add(Way way, long amount) throws IOException {
            switch (way) {
                case FIELD -> field += amount;
                case ARRAY -> array[0] += amount;
                case SYNCHRONIZED_GET_AND_SET -> set(get() + amount);
                case ATOMIC_GET_AND_SET -> atomic.set(atomic.get() + amount);
                case FILE_REPLACED -> replace(amount);
                case FILE_REWRITTEN -> {
                    synchronized (array) {
                        Files.writeString(file, Long.toString(stored() + amount));
                    }
                }
                case LOCKED_FIELD -> {
                    synchronized (this) {
                        field += amount;
                    }
                }
                case COMPARE_AND_SET -> atomic.updateAndGet(value -> value + amount);
                case LOCKED_FILE -> {
                    synchronized (this) {
                        replace(amount);
                    }
                }
            }
        }

        private void replace(long amount) throws IOException {
            Path next = Path.of(file + "." + Thread.currentThread().threadId());
            Files.writeString(next, Long.toString(stored() + amount));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        }

        private long stored() throws IOException {
            return Files.exists(file) ? Long.parseLong("0" + Files.readString(file)) : 0;
        }

        private synchronized long get() {
            return field;
        }

        private synchronized void set(long value) {
            field = value;
        }

        long read() throws IOException {
            return get() + array[0] + atomic.get() + stored();
        }
    }
}
