package io.ordeal.server.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ordeal.server.api.Reply;
import io.ordeal.server.api.Request;
import io.ordeal.server.api.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class HttpServerTest {

    /** Longer than a test may take, so that a busy machine closes no connection. */
    private static final Duration LONG = Duration.ofMinutes(1);

    private static final Duration SHORT = Duration.ofMillis(600);

    private record PendingRequest(Request request, Consumer<Reply> answer) {
        void reply(String body) {
            answer.accept(new Reply.Whole(response(body)));
        }

        void sendHead(Reply.Listener reader) {
            answer.accept(new Reply.Head(response(""), reader));
        }

        void sendPart(String part) {
            answer.accept(new Reply.Part(part.getBytes(StandardCharsets.UTF_8)));
        }

        void end() {
            answer.accept(new Reply.End());
        }

        private static Response response(String body) {
            var headers = new TreeMap<>(Map.of("Content-Type", "text/plain"));
            return new Response(200, headers, body.getBytes(StandardCharsets.UTF_8));
        }
    }

    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final BlockingQueue<PendingRequest> requests = new LinkedBlockingQueue<>();
    private HttpServer edge;
    private int port;

    @BeforeEach
    void listen() throws IOException {
        listen(LONG);
    }

    private void listen(Duration timeLimit) throws IOException {
        var limits = new HttpLimits(4096, 1000, 5000, 3, 2, timeLimit.dividedBy(2), LONG, timeLimit);
        edge = new HttpServer(limits, group, (request, answer) -> requests.add(new PendingRequest(request, answer)));
        port = edge.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty())
                .getPort();
    }

    @AfterEach
    void close() throws InterruptedException {
        edge.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port);
    }

    /** Adds the mandatory host to every request. */
    private static void write(Socket socket, String text) throws IOException {
        String proper = text.replaceAll(" HTTP/1.1\r\n(?!Host:)", " HTTP/1.1\r\nHost: h\r\n");
        socket.getOutputStream().write(proper.getBytes(StandardCharsets.ISO_8859_1));
        socket.getOutputStream().flush();
    }

    private static String readAll(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    private static String readUntil(Socket socket, String end) throws IOException {
        var text = new StringBuilder();
        while (!text.toString().endsWith(end)) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new IOException("closed after: " + text);
            }
            text.append((char) next);
        }
        return text.toString();
    }

    @Test
    void passesRequestUnchanged() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "PUT /v2/keys/a%20b?x=%zz HTTP/1.1\r\nHost: h\r\nX-Two: 1\r\nx-two: 2\r\n");
            write(socket, "Content-Length: 7\r\n\r\nvalue=7");
            PendingRequest one = requests.take();
            one.reply("done");

            assertThat(one.request().method()).isEqualTo("PUT");
            assertThat(one.request().target()).isEqualTo("/v2/keys/a%20b?x=%zz");
            assertThat(one.request().headers()).containsEntry("x-two", "1").containsEntry("host", "h");
            assertThat(one.request().body()).asString().isEqualTo("value=7");
            assertThat(readUntil(socket, "done"))
                    .startsWith("HTTP/1.1 200 OK\r\n")
                    .containsIgnoringCase("content-length: 4\r\n")
                    .doesNotContainIgnoringCase("connection:");
        }
    }

    @Test
    void removesSchemeAndHostFromTheTarget() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET http://127.0.0.1:4001/v2/keys/x?wait=true HTTP/1.1\r\n\r\n");
            PendingRequest one = requests.take();
            one.reply("done");
            assertThat(one.request().target()).isEqualTo("/v2/keys/x?wait=true");
            write(socket, "GET http://127.0.0.1:4001 HTTP/1.1\r\n\r\n");
            assertThat(requests.take().request().target()).isEqualTo("/");
        }
    }

    @Test
    void answersPipelinedRequestsInOrder() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET /1 HTTP/1.1\r\n\r\nGET /2 HTTP/1.1\r\n\r\nGET /3 HTTP/1.1\r\n\r\n");
            for (int i = 1; i <= 3; i++) {
                PendingRequest next = requests.take();
                assertThat(next.request().target()).isEqualTo("/" + i);
                assertThat(requests.poll(30, TimeUnit.MILLISECONDS)).isNull();
                next.reply("answer" + i);
                readUntil(socket, "answer" + i);
            }
        }
    }

    @Test
    void answersManyPipelinedRequests() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET /x HTTP/1.1\r\n\r\n".repeat(200));
            for (int i = 0; i < 200; i++) {
                requests.take().reply("answer" + i + ".");
            }
            readUntil(socket, "answer199.");
        }
    }

    @Test
    void answersHeadWithLengthButWithoutBody() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "HEAD / HTTP/1.1\r\n\r\n");
            requests.take().reply("12345");
            write(socket, "GET / HTTP/1.1\r\n\r\n");
            requests.take().reply("second");

            assertThat(readUntil(socket, "second"))
                    .containsIgnoringCase("content-length: 5\r\n")
                    .doesNotContain("12345");
        }
    }

    @Test
    void closesAfterHttp10RequestWithoutKeepAlive() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
            requests.take().reply("one");
            assertThat(readUntil(socket, "one")).startsWith("HTTP/1.0").containsIgnoringCase("connection: keep-alive");
            write(socket, "GET / HTTP/1.0\r\n\r\n");
            requests.take().reply("two");

            assertThat(readAll(socket))
                    .containsIgnoringCase("connection: close")
                    .endsWith("two");
        }
    }

    @Test
    void receivesLongBody() throws Exception {
        String body = "0123456789".repeat(10_000);
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.0\r\n\r\n");
            requests.take().reply(body);
            assertThat(readAll(socket)).contains("Content-Length: 100000\r\n").endsWith("\r\n\r\n" + body);
        }
    }

    @Test
    void sendsContinue() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "PUT / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 3\r\n\r\n");
            assertThat(readUntil(socket, "\r\n\r\n")).startsWith("HTTP/1.1 100 ");
            write(socket, "abc");
            requests.take().reply("thanks");
            readUntil(socket, "thanks");
        }
    }

    @Test
    void truncatesTooLargeBody() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "PUT / HTTP/1.1\r\nContent-Length: 3000\r\n\r\n" + "x".repeat(3000));
            PendingRequest one = requests.take();
            assertThat(one.request().body()).hasSize(1000);
            one.reply("too large");
            readUntil(socket, "too large");
        }
    }

    @Test
    void closesConnectionWithEndlessBody() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "PUT / HTTP/1.1\r\nContent-Length: 100000\r\n\r\n" + "x".repeat(8000));
            assertThat(readAll(socket)).startsWith("HTTP/1.1 413 ");
            assertThat(requests).isEmpty();
        }
    }

    @Test
    void rejectsMalformedHttp() throws Exception {
        for (String malformed : new String[] {
            "\0\1\2\3 garbage\r\n\r\n",
            "GET\r\n\r\n",
            "GET / HTTP/1.1\r\nContent-Length: x\r\n\r\n",
            "GET / HTTP/1.1\r\nHost: a b\r\n\r\n"
        }) {
            try (Socket socket = connect()) {
                write(socket, malformed);
                assertThat(readAll(socket))
                        .as(malformed)
                        .startsWith("HTTP/1.1 400 Bad Request")
                        .endsWith("Request");
            }
        }
        try (Socket socket = connect()) {
            write(socket, "GET /" + "x".repeat(5000) + " HTTP/1.1\r\n\r\n");
            assertThat(readAll(socket)).startsWith("HTTP/1.1 414 ");
        }
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.1\r\nA: " + "x".repeat(5000) + "\r\n\r\n");
            assertThat(readAll(socket)).startsWith("HTTP/1.1 431 ");
        }
        assertThat(requests).isEmpty();
    }

    @Test
    void answers503AboveLimitOfRequestsInFlight() throws Exception {
        try (Socket one = connect();
                Socket two = connect();
                Socket three = connect()) {
            write(one, "GET /1 HTTP/1.1\r\n\r\n");
            write(two, "GET /2 HTTP/1.1\r\n\r\n");
            PendingRequest first = requests.take();
            PendingRequest second = requests.take();
            write(three, "GET /3 HTTP/1.1\r\n\r\n");
            assertThat(readUntil(three, "in flight\n")).startsWith("HTTP/1.1 503 ");

            first.reply("first");
            second.reply("second");
            write(three, "GET /3 HTTP/1.1\r\n\r\n");
            requests.take().reply("third");
            readUntil(three, "third");
        }
    }

    @Test
    void isIdleUnlessRequestWaitsForItsResponse() throws Exception {
        try (Socket one = connect()) {
            assertThat(edge.isIdle()).isTrue();
            write(one, "GET /1 HTTP/1.1\r\n\r\n");
            PendingRequest pending = requests.take();
            assertThat(edge.isIdle()).isFalse();
            pending.reply("done");
            readUntil(one, "done");
            assertThat(edge.isIdle()).isTrue();
        }
    }

    @Test
    void closesConnectionsAboveLimit() throws Exception {
        try (Socket one = connect();
                Socket two = connect();
                Socket three = connect();
                Socket four = connect()) {
            assertThat(four.getInputStream().read()).isEqualTo(-1);
            assertThat(one.isConnected() && two.isConnected() && three.isConnected())
                    .isTrue();
        }
    }

    @Test
    void closesSlowAndIdleConnectionsButNotThoseAwaitingResponse() throws Exception {
        edge.close();
        listen(SHORT);
        try (Socket slow = connect();
                Socket idle = connect();
                Socket waiting = connect()) {
            write(waiting, "GET / HTTP/1.1\r\n\r\n");
            write(slow, "PUT / HTTP/1.1\r\nContent-Length: 10\r\n\r\nabc");
            assertThat(readAll(slow)).isEmpty();
            assertThat(readAll(idle)).isEmpty();
            requests.take().reply("at last");
            readUntil(waiting, "at last");
        }
    }

    @Test
    void sendsOnlyFirstOfTwoReplies() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.1\r\n\r\n");
            PendingRequest one = requests.take();
            one.reply("first");
            one.reply("second");
            readUntil(socket, "first");
            write(socket, "GET / HTTP/1.1\r\n\r\n");
            requests.take().reply("third");

            assertThat(readUntil(socket, "third")).doesNotContain("second");
        }
    }

    /** Records the notifications of a streamed reply. */
    private static final class RecordingListener implements Reply.Listener {
        private final BlockingQueue<String> notifications = new LinkedBlockingQueue<>();

        @Override
        public void partSent() {
            notifications.add("ready");
        }

        @Override
        public void clientGone() {
            notifications.add("gone");
        }
    }

    @Test
    void sendsHeadBeforeBody() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET /1 HTTP/1.1\r\n\r\nGET /2 HTTP/1.1\r\n\r\n");
            PendingRequest one = requests.take();
            one.sendHead(new RecordingListener());
            assertThat(readUntil(socket, "\r\n\r\n"))
                    .startsWith("HTTP/1.1 200 OK\r\n")
                    .containsIgnoringCase("transfer-encoding: chunked\r\n")
                    .doesNotContainIgnoringCase("content-length");
            one.sendPart("first");
            assertThat(readUntil(socket, "first\r\n")).isEqualTo("5\r\nfirst\r\n");
            one.sendPart("");
            one.sendPart("second part");
            assertThat(readUntil(socket, "part\r\n")).isEqualTo("b\r\nsecond part\r\n");
            assertThat(requests).isEmpty();
            one.end();
            assertThat(readUntil(socket, "0\r\n\r\n")).isEqualTo("0\r\n\r\n");
            requests.take().reply("another");
            readUntil(socket, "another");
        }
    }

    @Test
    void streamedBodyEndsWithConnectionInHttp10() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.0\r\nConnection: keep-alive\r\n\r\n".repeat(2));
            PendingRequest one = requests.take();
            one.sendHead(new RecordingListener());
            one.sendPart("first,");
            one.sendPart("second");
            one.end();
            assertThat(readAll(socket))
                    .containsIgnoringCase("connection: close")
                    .doesNotContainIgnoringCase("transfer-encoding")
                    .endsWith("\r\n\r\nfirst,second");
            assertThat(requests).isEmpty();
        }
    }

    @Test
    void notifiesListenerAfterEachPart() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.1\r\n\r\n");
            PendingRequest one = requests.take();
            var listener = new RecordingListener();
            one.sendHead(listener);
            one.sendPart("first");
            assertThat(listener.notifications.take()).isEqualTo("ready");
            one.sendPart("x".repeat(30_000_000));
            assertThat(listener.notifications.poll(100, TimeUnit.MILLISECONDS)).isNull();
            socket.getInputStream().readNBytes(30_000_000);
            assertThat(listener.notifications.take()).isEqualTo("ready");
        }
    }

    @Test
    void notifiesListenerWhenClientDisconnects() throws Exception {
        var early = new RecordingListener();
        var late = new RecordingListener();
        PendingRequest one;
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.1\r\n\r\n");
            one = requests.take();
            one.sendHead(early);
            readUntil(socket, "\r\n\r\n");
        }
        assertThat(early.notifications.take()).isEqualTo("gone");
        one.sendPart("nobody listens");
        one.end();
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.1\r\n\r\n");
            one = requests.take();
        }
        assertThat(requests.poll(200, TimeUnit.MILLISECONDS))
                .as("time to notice")
                .isNull();
        one.sendHead(late);
        assertThat(late.notifications.take()).isEqualTo("gone");
    }

    @Test
    void streamedReplyHasNoTimeLimit() throws Exception {
        edge.close();
        listen(SHORT);
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.1\r\n\r\n");
            PendingRequest one = requests.take();
            var listener = new RecordingListener();
            one.sendHead(listener);
            assertThat(listener.notifications.poll(1_500, TimeUnit.MILLISECONDS))
                    .isNull();
            one.sendPart("at last");
            readUntil(socket, "at last\r\n");
        }
    }

    @Test
    void streamedRepliesDoNotCountAsInFlight() throws Exception {
        try (Socket one = connect();
                Socket two = connect();
                Socket three = connect()) {
            for (Socket socket : new Socket[] {one, two, three}) {
                write(socket, "GET / HTTP/1.1\r\n\r\n");
                requests.take().sendHead(new RecordingListener());
                readUntil(socket, "\r\n\r\n");
            }
            assertThat(requests).isEmpty();
        }
    }

    @Test
    void closesWatchWhenClientKeepsPipelining() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.1\r\n\r\n");
            var listener = new RecordingListener();
            requests.take().sendHead(listener);
            readUntil(socket, "\r\n\r\n");
            write(socket, "GET /x HTTP/1.1\r\n\r\n".repeat(100));
            assertThat(listener.notifications.take()).isEqualTo("gone");
        }
    }

    @Test
    void endsStreamedRepliesWhenStopping() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET / HTTP/1.1\r\n\r\n");
            PendingRequest one = requests.take();
            one.sendHead(new RecordingListener());
            one.sendPart("part");
            readUntil(socket, "part\r\n");
            edge.close();
            assertThat(readAll(socket)).isEqualTo("0\r\n\r\n");
        }
    }
}
