package io.ordeal.histories.search.frontier;

import io.ordeal.histories.datatype.register.SmallRegisterHistory;
import io.ordeal.histories.datatype.register.SmallRegisterHistory.Action;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Draws small histories of registers with few values, so that many operations are alike. Clients call a real register,
 * and some values are changed afterwards; or the values are random from the start. In some histories every operation
 * crashes, or all are of one kind.
 */
public final class FewValues {

    private final SplittableRandom random;
    private final int values;
    private final int clients;
    private final int most;
    private final double crashes;
    private final boolean wild;
    private final int[] mix;
    private final List<Call> calls = new ArrayList<>();
    private final List<Call> late = new ArrayList<>();
    private int time;
    private int state;

    private static final class Call {
        int from = SmallRegisterHistory.NONE;
        int to = SmallRegisterHistory.NONE;
        int invoked;
        int returned = SmallRegisterHistory.NEVER;
        boolean effective;
        boolean dropped;
    }

    private FewValues(SplittableRandom random) {
        this.random = random;
        this.values = 2 + random.nextInt(random.nextInt(3) == 0 ? 6 : 3);
        this.clients = 1 + random.nextInt(6);
        this.most = 2 + random.nextInt(9);
        this.crashes = random.nextInt(3) == 0 ? 0 : random.nextDouble() * 0.6;
        this.wild = random.nextInt(4) == 0;
        this.mix = new int[] {1 + random.nextInt(3), 1 + random.nextInt(3), random.nextInt(4), random.nextInt(5) / 4};
    }

    public static SmallRegisterHistory draw(SplittableRandom random) {
        return new FewValues(random).run();
    }

    private SmallRegisterHistory run() {
        @Nullable Call[] open = new @Nullable Call[clients];
        while (calls.size() < most || Arrays.stream(open).anyMatch(call -> call != null)) {
            int client = random.nextInt(clients);
            if (!late.isEmpty() && random.nextInt(5) == 0) {
                affect(late.remove(random.nextInt(late.size())));
            }
            Call call = open[client];
            if (call != null) {
                open[client] = advance(call) ? call : null;
            } else if (calls.size() < most) {
                open[client] = begin();
            }
        }
        calls.removeIf(call ->
                call.dropped || (call.returned == SmallRegisterHistory.NEVER && call.to == SmallRegisterHistory.NONE));
        if (!wild && random.nextBoolean()) {
            falsify();
        }
        List<Action> actions = new ArrayList<>();
        calls.sort(Comparator.comparingInt(call -> call.invoked));
        calls.forEach(call -> actions.add(new Action(call.from, call.to, call.invoked, call.returned)));
        return new SmallRegisterHistory(values, actions);
    }

    private Call begin() {
        var call = new Call();
        call.invoked = ++time;
        int draw = random.nextInt(Arrays.stream(mix).sum());
        if (draw < mix[0]) {
            call.from = random.nextInt(values);
        } else if (draw < mix[0] + mix[1]) {
            call.to = random.nextInt(values);
        } else if (draw < mix[0] + mix[1] + mix[2]) {
            call.from = random.nextInt(values);
            call.to = (call.from + 1 + random.nextInt(values - 1)) % values;
        }
        calls.add(call);
        return call;
    }

    /** Whether it goes on. */
    private boolean advance(Call call) {
        if (!wild && !call.effective && random.nextBoolean()) {
            affect(call);
            return true;
        }
        if (random.nextDouble() < crashes) {
            if (!call.effective && random.nextBoolean()) {
                late.add(call);
            }
            return false;
        }
        affect(call);
        call.returned = ++time;
        return false;
    }

    private void affect(Call call) {
        if (call.effective || wild) {
            return;
        }
        call.effective = true;
        if (call.to == SmallRegisterHistory.NONE) {
            call.from = call.from == SmallRegisterHistory.NONE ? SmallRegisterHistory.NONE : state;
        } else if (call.from == SmallRegisterHistory.NONE || call.from == state) {
            state = call.to;
        } else {
            call.dropped = random.nextInt(4) != 0;
        }
    }

    private void falsify() {
        for (int falseResults = 1 + random.nextInt(2); falseResults > 0 && !calls.isEmpty(); falseResults--) {
            Call call = calls.get(random.nextInt(calls.size()));
            if (call.from != SmallRegisterHistory.NONE && call.to == SmallRegisterHistory.NONE) {
                call.from = random.nextInt(values);
            } else if (call.to != SmallRegisterHistory.NONE && call.from == SmallRegisterHistory.NONE) {
                call.to = random.nextInt(values);
            }
        }
    }
}
