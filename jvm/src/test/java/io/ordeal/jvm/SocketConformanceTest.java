package io.ordeal.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class SocketConformanceTest {

    @TestFactory
    Stream<DynamicTest> sockets() throws Exception {
        return Conformance.of(Sockets.class);
    }

    /** A client and the other end of its connection. */
    private record Pair(ServerSocket listener, Socket client, Socket server) implements AutoCloseable {

        static Pair open() throws IOException {
            var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            var client = new Socket(listener.getInetAddress(), listener.getLocalPort());
            return new Pair(listener, client, listener.accept());
        }

        @Override
        public void close() throws IOException {
            client.close();
            server.close();
            listener.close();
        }
    }

    static final class Sockets {

        void bytesArriveInOrder() throws Exception {
            try (Pair pair = Pair.open()) {
                var sent = new byte[3_000_000];
                new Random(1).nextBytes(sent);
                var writer = CompletableFuture.runAsync(() -> {
                    try {
                        pair.client.getOutputStream().write(sent);
                        pair.client.shutdownOutput();
                    } catch (IOException e) {
                        throw new IllegalStateException(e);
                    }
                });
                assertThat(pair.server.getInputStream().readAllBytes()).isEqualTo(sent);
                writer.join();
                pair.server.getOutputStream().write(7);
                assertThat(pair.client.getInputStream().read()).isEqualTo(7);
            }
        }

        void interruptDoesNotEndARead() throws Exception {
            try (Pair pair = Pair.open()) {
                var writer = CompletableFuture.runAsync(() -> {
                    try {
                        Thread.sleep(50);
                        pair.server.getOutputStream().write(7);
                    } catch (IOException | InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                });
                Thread.currentThread().interrupt();
                assertThat(pair.client.getInputStream().read()).isEqualTo(7);
                assertThat(Thread.interrupted()).isTrue();
                writer.join();
            }
        }

        void knowsItsAddresses() throws Exception {
            try (Pair pair = Pair.open()) {
                assertThat(pair.client.getPort()).isEqualTo(pair.listener.getLocalPort());
                assertThat(pair.server.getPort()).isEqualTo(pair.client.getLocalPort());
                assertThat(pair.server.getRemoteSocketAddress()).isEqualTo(pair.client.getLocalSocketAddress());
                assertThat(pair.client.isConnected()).isTrue();
                assertThat(pair.client.isClosed()).isFalse();
            }
        }

        void refusesWithoutListener() throws Exception {
            int port;
            try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
                port = listener.getLocalPort();
            }
            assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                    .isInstanceOf(ConnectException.class)
                    .hasMessage("Connection refused");
        }

        void portBelongsToOneListener() throws Exception {
            try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
                assertThatThrownBy(
                                () -> new ServerSocket(listener.getLocalPort(), 50, listener.getInetAddress()).close())
                        .isInstanceOf(BindException.class)
                        .hasMessageContaining("Address already in use");
            }
        }

        @SuppressWarnings("AddressSelection") // There is none.
        void unknownHostIsNamed() {
            assertThatThrownBy(() -> new Socket("host.invalid", 1).close())
                    .isInstanceOf(UnknownHostException.class)
                    .hasMessageContaining("host.invalid");
        }

        void readTimesOut() throws Exception {
            try (Pair pair = Pair.open()) {
                pair.client.setSoTimeout(20);
                assertThatThrownBy(() -> pair.client.getInputStream().read())
                        .isInstanceOf(SocketTimeoutException.class)
                        .hasMessage("Read timed out");
                pair.server.getOutputStream().write(5);
                pair.client.setSoTimeout(0);
                assertThat(pair.client.getInputStream().read()).isEqualTo(5);
            }
        }

        void acceptTimesOut() throws Exception {
            try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
                listener.setSoTimeout(20);
                assertThatThrownBy(listener::accept)
                        .isInstanceOf(SocketTimeoutException.class)
                        .hasMessage("Accept timed out");
            }
        }

        void closeEndsRead() throws Exception {
            try (Pair pair = Pair.open()) {
                InputStream in = pair.client.getInputStream();
                var reading = CompletableFuture.supplyAsync(() -> {
                    try {
                        return "read " + in.read();
                    } catch (IOException e) {
                        return e.getClass().getSimpleName() + " " + e.getMessage();
                    }
                });
                Thread.sleep(50);
                pair.client.close();
                assertThat(reading.join()).isEqualTo("SocketException Socket closed");
            }
        }

        void closeEndsAccept() throws Exception {
            var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            var accepting = CompletableFuture.supplyAsync(() -> {
                try {
                    return "accepted " + listener.accept();
                } catch (IOException e) {
                    return e.getClass().getSimpleName() + " " + e.getMessage();
                }
            });
            Thread.sleep(50);
            listener.close();
            assertThat(accepting.join()).isEqualTo("SocketException Socket closed");
        }

        void closedEndIsNoticed() throws Exception {
            try (Pair pair = Pair.open()) {
                pair.server.close();
                assertThat(pair.client.getInputStream().read()).isEqualTo(-1);
                assertThatThrownBy(() -> {
                            for (int i = 0; i < 100; i++) {
                                pair.client.getOutputStream().write(new byte[10_000]);
                                Thread.sleep(1);
                            }
                        })
                        .isInstanceOf(SocketException.class)
                        .hasMessageMatching("Broken pipe|Connection reset.*");
            }
        }

        void closedEndMayHaveUnreadBytes() throws Exception {
            try (Pair pair = Pair.open()) {
                pair.client.getOutputStream().write(new byte[10]);
                Thread.sleep(20);
                pair.server.close();
                Thread.sleep(20);
                assertThat(pair.client.getInputStream().read()).isEqualTo(-1);
                assertThatThrownBy(() -> pair.client.getOutputStream().write(1))
                        .isInstanceOf(SocketException.class)
                        .hasMessage("Broken pipe");
            }
        }

        void lingeringForNoTimeResetsTheConnection() throws Exception {
            try (Pair pair = Pair.open()) {
                pair.server.setSoLinger(true, 0);
                pair.server.close();
                Thread.sleep(20);
                assertThatThrownBy(() -> pair.client.getInputStream().read())
                        .isInstanceOf(SocketException.class)
                        .hasMessage("Connection reset");
            }
        }

        void availableCountsWhatHasArrived() throws Exception {
            try (Pair pair = Pair.open()) {
                assertThat(pair.client.getInputStream().available()).isZero();
                pair.server.getOutputStream().write(new byte[5]);
                Thread.sleep(20);
                assertThat(pair.client.getInputStream().available()).isEqualTo(5);
            }
        }

        void closedSocketRefusesWork() throws Exception {
            var socket = new Socket();
            assertThatThrownBy(socket::getInputStream)
                    .isInstanceOf(SocketException.class)
                    .hasMessage("Socket is not connected");
            socket.close();
            assertThatThrownBy(() -> socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1)))
                    .isInstanceOf(SocketException.class)
                    .hasMessage("Socket is closed");
        }

        void interfacesHaveTheAddressOfTheHost() throws Exception {
            var loopback = NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
            assertThat(loopback.isLoopback()).isTrue();
            assertThat(loopback.isUp()).isTrue();
            assertThat(NetworkInterface.networkInterfaces()
                            .flatMap(NetworkInterface::inetAddresses)
                            .toList())
                    .contains(InetAddress.getLoopbackAddress());
        }

        void urgentByteIsInTheStreamOnlyIfAskedFor() throws Exception {
            for (boolean inline : new boolean[] {false, true}) {
                try (Pair pair = Pair.open()) {
                    pair.server.setOOBInline(inline);
                    pair.client.getOutputStream().write(1);
                    pair.client.sendUrgentData(2);
                    pair.client.getOutputStream().write(3);
                    pair.client.shutdownOutput();

                    assertThat(pair.server.getInputStream().readAllBytes())
                            .isEqualTo(inline ? new byte[] {1, 2, 3} : new byte[] {1, 3});
                }
            }
        }

        void listenersShareAPortIfBothAskForIt() throws Exception {
            try (var first = new ServerSocket();
                    var second = new ServerSocket()) {
                first.setOption(StandardSocketOptions.SO_REUSEPORT, true);
                first.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                assertThatThrownBy(() -> second.bind(first.getLocalSocketAddress()))
                        .isInstanceOf(BindException.class);

                second.setOption(StandardSocketOptions.SO_REUSEPORT, true);
                second.bind(first.getLocalSocketAddress());

                assertThat(second.getLocalPort()).isEqualTo(first.getLocalPort());
            }
        }

        void optionsAreRemembered() throws Exception {
            try (Pair pair = Pair.open()) {
                pair.client.setTcpNoDelay(true);
                pair.client.setKeepAlive(true);
                pair.client.setSoTimeout(123);
                assertThat(pair.client.getTcpNoDelay()).isTrue();
                assertThat(pair.client.getKeepAlive()).isTrue();
                assertThat(pair.client.getSoTimeout()).isEqualTo(123);
                assertThat(pair.client.getReceiveBufferSize()).isPositive();
            }
        }
    }
}
