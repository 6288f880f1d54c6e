package io.ordeal.histories.format;

import io.ordeal.histories.op.Keyword;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads transactions over registers from a file that has no times: it only tells the order within each session. Each transaction gives two entries, and its
 * session is the process. A read of 0 finds the initial state, nil, unless a transaction writes 0 to that key.
 */
final class SessionReader implements EntryReader {

    private static final Keyword READ = new Keyword("r");
    private static final Keyword WRITE = new Keyword("w");
    private static final Long ZERO = 0L;

    /** Reads all transactions of a file, those of each session in their order. */
    @FunctionalInterface
    interface Form {
        List<Recorded> read(Source in) throws IOException;
    }

    /** A transaction as the file has it. */
    record Recorded(long session, List<Access> steps, boolean committed) {}

    /** A read or a write. */
    record Access(boolean writes, Object key, @Nullable Object value) {}

    private final Source in;
    private final Form form;
    private final Set<Object> writtenZero = new HashSet<>();
    private @Nullable List<Recorded> transactions;
    private int entries;

    SessionReader(Source in, Form form) {
        this.in = in;
        this.form = form;
    }

    @Override
    public boolean next(BiConsumer<@Nullable Object, @Nullable Object> fields) throws IOException {
        List<Recorded> all = transactions();
        if (entries == 2 * all.size()) {
            return false;
        }
        Recorded transaction = all.get(entries / 2);
        boolean begins = entries++ % 2 == 0;
        fields.accept("process", transaction.session());
        fields.accept("type", begins ? "invoke" : transaction.committed() ? "ok" : "fail");
        fields.accept("f", EventFields.TRANSACTION);
        fields.accept("value", steps(transaction, !begins && transaction.committed()));
        return true;
    }

    private List<Recorded> transactions() throws IOException {
        List<Recorded> all = transactions;
        if (all == null) {
            all = form.read(in);
            all.stream()
                    .filter(Recorded::committed)
                    .flatMap(transaction -> transaction.steps().stream())
                    .filter(step -> step.writes() && ZERO.equals(step.value()))
                    .forEach(step -> writtenZero.add(step.key()));
            transactions = all;
        }
        return all;
    }

    private List<Object> steps(Recorded transaction, boolean withResults) {
        var steps = new ArrayList<Object>();
        for (Access step : transaction.steps()) {
            boolean isInitial = ZERO.equals(step.value()) && !writtenZero.contains(step.key());
            Object value = step.writes() || (withResults && !isInitial) ? step.value() : null;
            steps.add(Arrays.asList(step.writes() ? WRITE : READ, step.key(), value));
        }
        return steps;
    }
}
