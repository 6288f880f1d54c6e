package io.ordeal.histories.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.histories.op.Event;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every valid way to write events is read alike, in whatever pieces the bytes arrive. */
class FormatVariantsTest {

    private static final int SEEDS = Math.toIntExact(10 * Long.getLong("ordeal.scale", 1));
    private static final int LONG = 3000;

    @ParameterizedTest
    @EnumSource
    void readsEveryVariant(HistoryFormat format) throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new SplittableRandom(seed);
            List<Event> events = new RandomEvents(random.split()).events(30);
            String text = variant(format, events, random);
            assertThat(read(format, text, random.nextInt(1, 40)))
                    .as("seed " + seed)
                    .isEqualTo(events);
        }
    }

    /** The texts are longer than the buffer, so that everything occurs across its end. */
    @ParameterizedTest
    @EnumSource
    void readsVariantsAcrossBufferEnds(HistoryFormat format) throws Exception {
        for (int seed = 0; seed < SEEDS / 50; seed++) {
            var random = new SplittableRandom(seed);
            List<Event> events = new RandomEvents(random.split()).events(LONG);
            String text = variant(format, events, random);
            assertThat(read(format, text, Integer.MAX_VALUE)).as("seed " + seed).isEqualTo(events);
        }
    }

    private static String variant(HistoryFormat format, List<Event> events, SplittableRandom random) {
        return switch (format) {
            case EDN -> new EdnVariants(random).text(events);
            case JSON_LINES -> new JsonVariants(random).text(events);
        };
    }

    private static List<Event> read(HistoryFormat format, String text, int atOnce) throws Exception {
        Source source = Source.of(inPieces(text, atOnce), "variant");
        EntryReader entries = format == HistoryFormat.EDN ? new EdnReader(source) : new JsonReader(source);
        var events = new ArrayList<Event>();
        var fields = new EventFields(Conventions.STANDARD);
        while (entries.next(fields)) {
            events.add(fields.event(events.isEmpty() ? 0 : events.getLast().index() + 1));
            fields.clear();
        }
        return events;
    }

    private static InputStream inPieces(String text, int atOnce) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                return super.read(bytes, offset, Math.min(length, atOnce));
            }
        };
    }
}
