package systems.tomcat;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;
import systems.sets.SetClient;

/**
 * A servlet behind Tomcat's NIO2 connector. It appends {@code </SET/ELEMENT>} to a file for each element. The brackets tell
 * whole records from torn ones.
 */
public final class TomcatServer extends HttpServlet {

    private final AsynchronousFileChannel file;

    private TomcatServer(Path path) throws IOException {
        file = AsynchronousFileChannel.open(path, CREATE, READ, WRITE);
        // The previous process may have ended between a write and its sync.
        file.force(false);
    }

    public static void main(String[] arguments) throws IOException, LifecycleException {
        var tomcat = new Tomcat();
        tomcat.setBaseDir(System.getProperty("java.io.tmpdir"));
        var connector = new Connector("org.apache.coyote.http11.Http11Nio2Protocol");
        connector.setPort(SetClient.PORT);
        tomcat.setConnector(connector);
        Context context = tomcat.addContext("", null);
        Tomcat.addServlet(context, "sets", new TomcatServer(Path.of(arguments[0])));
        context.addServletMapping("/*", "sets");
        tomcat.start();
        tomcat.getServer().await();
    }

    @Override
    protected synchronized void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        try {
            if (request.getMethod().equals("POST")) {
                append("<" + request.getRequestURI() + ">");
            } else {
                response.getWriter().write(elements(request.getRequestURI()));
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new ServletException(e);
        }
    }

    private void append(String text) throws IOException, InterruptedException, ExecutionException {
        ByteBuffer bytes = US_ASCII.encode(text);
        while (bytes.hasRemaining()) {
            file.write(bytes, file.size()).get();
        }
        file.force(false);
    }

    private String elements(String path) throws IOException, InterruptedException, ExecutionException {
        ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
        while (bytes.hasRemaining()) {
            file.read(bytes, bytes.position()).get();
        }
        return Pattern.compile("<" + Pattern.quote(path) + "/(-?\\d+)>")
                .matcher(new String(bytes.array(), US_ASCII))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.joining(","));
    }
}
