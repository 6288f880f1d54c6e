package searches;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executors;

/** Puts a library behind port 8080. The path of a request names an operation and its arguments, such as {@code /add/s1/7}. */
final class HttpFront {

    private HttpFront() {}

    interface Operations {

        /** Returns the body of an answer with the status 200. Any exception but a {@link Refusal} gives the status 500. */
        String perform(String operation, List<String> arguments) throws Exception;
    }

    /** An answer for an operation that has certainly had no effect. */
    static final class Refusal extends Exception {

        private static final long serialVersionUID = 1;

        private final int status;

        Refusal(int status, String reason) {
            super(reason);
            this.status = status;
        }
    }

    /** Ends the process if the calling thread fails, although the library has started other threads. */
    static void exitOnFailure() {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            Runtime.getRuntime().halt(1);
        });
    }

    /** @param host the name of this node */
    static void serve(String host, Operations operations) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(host, 8080), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> answer(exchange, operations));
        server.start();
    }

    private static void answer(HttpExchange exchange, Operations operations) throws IOException {
        List<String> path =
                List.of(exchange.getRequestURI().getPath().substring(1).split("/", -1));
        int status = 200;
        String text;
        try {
            text = operations.perform(path.getFirst(), path.subList(1, path.size()));
        } catch (Exception e) {
            status = e instanceof Refusal refusal ? refusal.status : 500;
            text = e.toString();
        }
        try (exchange) {
            byte[] body = text.getBytes(UTF_8);
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
