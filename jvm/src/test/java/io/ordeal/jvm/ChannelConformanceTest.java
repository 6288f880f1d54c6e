package io.ordeal.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.FileChannel;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class ChannelConformanceTest {

    @TestFactory
    Stream<DynamicTest> channels() throws Exception {
        return Conformance.of(Channels.class);
    }

    static final class Channels {

        private static ServerSocketChannel listen() throws IOException {
            return ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        }

        void echoesWithOneSelector() throws Exception {
            try (Selector selector = Selector.open();
                    ServerSocketChannel listener = listen();
                    SocketChannel client = SocketChannel.open()) {
                listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
                client.configureBlocking(false);
                assertThat(client.connect(listener.getLocalAddress()) && client.isConnected())
                        .isEqualTo(client.isConnected());
                client.register(selector, client.isConnected() ? SelectionKey.OP_WRITE : SelectionKey.OP_CONNECT);
                var answer = ByteBuffer.allocate(100);
                while (answer.position() < 5) {
                    selector.select();
                    for (SelectionKey key : selector.selectedKeys()) {
                        if (key.isAcceptable()) {
                            listener.accept()
                                    .configureBlocking(false)
                                    .register(selector, SelectionKey.OP_READ, "server");
                        } else if (key.isConnectable()) {
                            assertThat(client.finishConnect()).isTrue();
                            key.interestOps(SelectionKey.OP_WRITE);
                        } else if (key.isWritable()) {
                            client.write(ByteBuffer.wrap("hello".getBytes(UTF_8)));
                            key.interestOps(SelectionKey.OP_READ);
                        } else if (key.attachment() != null) {
                            var read = ByteBuffer.allocate(100);
                            ((SocketChannel) key.channel()).read(read);
                            ((SocketChannel) key.channel()).write(read.flip());
                        } else {
                            client.read(answer);
                        }
                    }
                    selector.selectedKeys().clear();
                }
                assertThat(new String(answer.array(), 0, 5, UTF_8)).isEqualTo("hello");
            }
        }

        void refusedConnectionIsToldByFinishConnect() throws Exception {
            ServerSocketChannel listener = listen();
            var address = listener.getLocalAddress();
            listener.close();
            try (Selector selector = Selector.open();
                    SocketChannel client = SocketChannel.open()) {
                client.configureBlocking(false);
                assertThatThrownBy(() -> {
                            client.connect(address);
                            client.register(selector, SelectionKey.OP_CONNECT);
                            assertThat(selector.select(5000)).isEqualTo(1);
                            client.finishConnect();
                        })
                        .isInstanceOf(ConnectException.class)
                        .hasMessage("Connection refused");
                assertThat(client.isOpen()).isFalse();
            }
        }

        void selectReturnsAfterItsTimeAndWhenWokenUp() throws Exception {
            try (Selector selector = Selector.open()) {
                long begin = System.nanoTime();
                assertThat(selector.select(30)).isZero();
                assertThat(System.nanoTime() - begin).isBetween(29_000_000L, 5_000_000_000L);
                assertThat(selector.selectNow()).isZero();
                selector.wakeup();
                assertThat(selector.select()).isZero();
                var waker = new Thread(() -> {
                    sleep(20);
                    selector.wakeup();
                });
                waker.start();
                assertThat(selector.select()).isZero();
                waker.join();
            }
        }

        void closedEndIsReadable() throws Exception {
            try (Selector selector = Selector.open();
                    ServerSocketChannel listener = listen();
                    SocketChannel client = SocketChannel.open(listener.getLocalAddress())) {
                SocketChannel server = listener.accept();
                client.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                assertThat(client.read(ByteBuffer.allocate(1))).isZero();
                server.close();
                assertThat(selector.select(5000)).isEqualTo(1);
                assertThat(client.read(ByteBuffer.allocate(1))).isEqualTo(-1);
            }
        }

        void writeStopsWhenNobodyReads() throws Exception {
            try (ServerSocketChannel listener = listen();
                    SocketChannel client = SocketChannel.open(listener.getLocalAddress());
                    SocketChannel server = listener.accept()) {
                client.configureBlocking(false);
                long written = 0;
                int last;
                do {
                    last = client.write(ByteBuffer.allocate(100_000));
                    written += last;
                    Thread.sleep(1);
                } while (last > 0);
                var read = ByteBuffer.allocate((int) written);
                while (read.hasRemaining()) {
                    server.read(read);
                }
                Thread.sleep(20);
                assertThat(client.write(ByteBuffer.allocate(10))).isEqualTo(10);
            }
        }

        void fileIsTransferredToAChannel() throws Exception {
            var content = new byte[100_000];
            new Random(1).nextBytes(content);
            Path path = Files.write(Files.createTempFile("transfer", ""), content);
            try (var listener = ServerSocketChannel.open()
                            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                    var client = SocketChannel.open(listener.getLocalAddress());
                    var server = listener.accept();
                    var file = FileChannel.open(path)) {
                assertThat(file.transferTo(0, 10, client)).isEqualTo(10);
                assertThat(file.transferTo(10, content.length, client)).isEqualTo(content.length - 10);

                assertThat(server.socket().getInputStream().readNBytes(content.length))
                        .isEqualTo(content);
            } finally {
                Files.delete(path);
            }
        }

        void cancelledKeyIsNoLongerSelected() throws Exception {
            try (Selector selector = Selector.open();
                    ServerSocketChannel listener = listen();
                    SocketChannel client = SocketChannel.open(listener.getLocalAddress())) {
                client.configureBlocking(false);
                SelectionKey key = client.register(selector, SelectionKey.OP_WRITE);
                assertThat(selector.select(5000)).isEqualTo(1);
                key.cancel();
                assertThat(key.isValid()).isFalse();
                assertThat(selector.select(10)).isZero();
                assertThat(selector.keys()).isEmpty();
                client.register(selector, SelectionKey.OP_WRITE);
                assertThat(selector.select(5000)).isEqualTo(1);
            }
        }

        void closedChannelLeavesItsSelector() throws Exception {
            try (Selector selector = Selector.open();
                    ServerSocketChannel listener = listen()) {
                SocketChannel client = SocketChannel.open(listener.getLocalAddress());
                client.configureBlocking(false);
                client.register(selector, SelectionKey.OP_READ);
                client.close();
                assertThat(selector.selectNow()).isZero();
                assertThat(selector.keys()).isEmpty();
                assertThatThrownBy(() -> client.read(ByteBuffer.allocate(1)))
                        .isInstanceOf(ClosedChannelException.class);
            }
        }

        void closedSelectorRefusesWork() throws Exception {
            Selector selector = Selector.open();
            selector.close();
            assertThat(selector.isOpen()).isFalse();
            assertThatThrownBy(selector::selectNow).isInstanceOf(ClosedSelectorException.class);
        }

        void closeEndsBlockingRead() throws Exception {
            assertThat(endOfRead(SocketChannel::close)).isInstanceOf(AsynchronousCloseException.class);
        }

        void interruptClosesTheChannel() throws Exception {
            var reader = new AtomicReference<Thread>();
            assertThat(endOfRead(_ -> reader.get().interrupt(), reader)).isInstanceOf(ClosedByInterruptException.class);
        }

        private interface Ending {
            void end(SocketChannel channel) throws IOException;
        }

        private static Throwable endOfRead(Ending ending) throws Exception {
            return endOfRead(ending, new AtomicReference<>());
        }

        private static Throwable endOfRead(Ending ending, AtomicReference<Thread> reader) throws Exception {
            try (ServerSocketChannel listener = listen();
                    SocketChannel client = SocketChannel.open(listener.getLocalAddress())) {
                var thrown = new AtomicReference<Throwable>();
                reader.set(new Thread(() -> {
                    try {
                        client.read(ByteBuffer.allocate(1));
                    } catch (IOException e) {
                        thrown.set(e);
                    }
                }));
                reader.get().start();
                Thread.sleep(50);
                ending.end(client);
                reader.get().join();
                return thrown.get();
            }
        }

        void refusesWhatItsStateForbids() throws Exception {
            try (ServerSocketChannel listener = listen();
                    SocketChannel client = SocketChannel.open()) {
                assertThatThrownBy(() -> client.read(ByteBuffer.allocate(1)))
                        .isInstanceOf(NotYetConnectedException.class);
                client.connect(listener.getLocalAddress());
                assertThatThrownBy(() -> client.connect(listener.getLocalAddress()))
                        .isInstanceOf(AlreadyConnectedException.class);
            }
        }

        private static void sleep(long millis) {
            try {
                Thread.sleep(millis);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
