package systems.sets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;

/** The sets of a system that has no HTTP server of its own. */
public interface SetStore {

    void add(String set, String element) throws Exception;

    /** Returns the elements with commas between them. */
    String read(String set) throws Exception;

    /** Starts the JDK's HTTP server for these sets. */
    default void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(SetClient.PORT), 0, "/", this::answer);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/");
        int status = 200;
        String text = "";
        try {
            if (exchange.getRequestMethod().equals("POST")) {
                add(path[1], path[2]);
            } else {
                text = read(path[1]);
            }
        } catch (Exception e) {
            status = 503;
            text = e.toString();
        }
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(text.getBytes(UTF_8));
        }
    }
}
