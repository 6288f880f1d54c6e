package io.ordeal.jvm.net;

import io.ordeal.jvm.hook.IoVector;
import io.ordeal.jvm.hook.Kernel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/** A pipe(7) with its two ends. As in Linux, it holds 16 pages, and a write of at most one page is never split. */
final class PipeBuffer {

    private static final int PAGE = 4096;
    private static final int PAGES = 16;

    /** Each page is ready to be read. */
    private final ArrayDeque<ByteBuffer> pages = new ArrayDeque<>();

    private final Source source;
    private final Sink sink;

    private PipeBuffer(Host host) {
        source = new Source(host);
        sink = new Sink(host);
    }

    static Kernel.PipeEnds open(Host host) {
        var pipe = new PipeBuffer(host);
        return new Kernel.PipeEnds(pipe.source, pipe.sink);
    }

    private final class Source extends OpenDescriptor {

        Source(Host host) {
            super(host);
        }

        @Override
        public int events() {
            return (pages.isEmpty() ? 0 : IN) | (sink.isReleased() ? HUP : 0);
        }

        @Override
        long receive(IoVector into) {
            if (pages.isEmpty()) {
                return sink.isReleased() ? EOF : UNAVAILABLE;
            }
            long wanted = into.remaining();
            while (!pages.isEmpty() && into.remaining() > 0) {
                ByteBuffer page = pages.element();
                var bytes = new byte[(int) Math.min(into.remaining(), page.remaining())];
                page.get(bytes);
                into.put(bytes, 0, bytes.length);
                if (!page.hasRemaining()) {
                    pages.remove();
                }
            }
            sink.changed();
            return wanted - into.remaining();
        }

        @Override
        void release() {
            sink.changed();
        }
    }

    private final class Sink extends OpenDescriptor {

        Sink(Host host) {
            super(host);
        }

        @Override
        public int events() {
            return (pages.size() < PAGES ? OUT : 0) | (source.isReleased() ? ERR : 0);
        }

        @Override
        long send(IoVector from) throws IOException {
            if (source.isReleased()) {
                throw new IOException("Broken pipe");
            }
            long given = from.remaining();
            int odd = (int) (given % PAGE);
            if (!pages.isEmpty() && pages.getLast().limit() + odd <= PAGE) {
                append(pages.getLast(), from.take(odd));
            }
            while (from.remaining() > 0 && pages.size() < PAGES) {
                pages.add(ByteBuffer.allocate(PAGE).limit(0));
                append(pages.getLast(), from.take((int) Math.min(from.remaining(), PAGE)));
            }
            source.changed();
            return given == from.remaining() ? UNAVAILABLE : given - from.remaining();
        }

        private static void append(ByteBuffer page, byte[] bytes) {
            int end = page.limit();
            page.limit(end + bytes.length).put(end, bytes);
        }

        @Override
        void release() {
            source.changed();
        }
    }
}
