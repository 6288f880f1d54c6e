package io.ordeal.harness.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.ordeal.harness.client.HttpCalls;
import io.ordeal.harness.client.HttpCalls.Send;
import io.ordeal.harness.client.StoredValue;
import io.ordeal.harness.generate.Generator;
import io.ordeal.harness.generate.Mix;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.plan.TestPlan.Reads;
import io.ordeal.histories.checker.LinearizabilityChecker;
import io.ordeal.histories.model.Counter;
import io.ordeal.histories.model.NilRead;
import java.util.List;
import java.util.Optional;

/**
 * Adds one to several counters and reads them. Counters with an even number are the value of one key, which an addition replaces
 * by compare-and-swap on its index; those with an odd number are directories, in which an addition creates a key in order, and
 * whose value is the number of keys. Each must be linearizable.
 *
 * <p>Finds additions that are lost or take effect twice, as when a proposal is repeated after a timeout, and stale reads. Does not
 * tell which addition it was: an error can hide behind additions of unknown outcome.
 */
public final class CounterWorkload extends NamedWorkload {

    public CounterWorkload() {
        super(
                "counter",
                "additions to counters, and reads; each must be linearizable",
                List.of("add", "read"),
                new LinearizabilityChecker<>(new Counter(NilRead.INITIAL)));
    }

    @Override
    public Generator operations(TestPlan plan) {
        Generator reads = onAnyKey(plan, "read", null);
        return halfOnlyReading(reads, Mix.of(1, onAnyKey(plan, "add", 1L), 2, reads));
    }

    /** Every client reads every counter, adds to it, and reads it again. */
    @Override
    public Generator recovery(TestPlan plan) {
        return RecoveryRequest.afterReading(plan, keys(plan), RecoveryRequest.of("add", _ -> 1L), RecoveryRequest.READ);
    }

    @Override
    public HttpCalls calls(TestPlan plan) {
        return keyed((f, keyed) -> f.equals("read")
                ? EtcdCall.get(keyed.key(), plan.reads()).reading(keyed, CounterWorkload::value, 0L)
                : add(keyed));
    }

    private Send add(KeyedValue keyed) {
        return isDirectory(keyed.key())
                ? EtcdCall.post(keyed.key(), "value=1").writing(keyed)
                : EtcdCall.readModifyWrite(
                        keyed.key(),
                        Reads.QUORUM,
                        keyed.pair(),
                        old -> new EtcdCall.Change(Optional.of("" + (number(old.orElse("0")) + 1)), keyed.pair()));
    }

    private static long value(JsonNode node) {
        return node.path("dir").asBoolean()
                ? node.path("nodes").size()
                : number(node.path("value").asText());
    }

    /** Text that is no number stands for an impossible one, so that the checker reports it. */
    private static long number(String text) {
        return StoredValue.parse(text) instanceof Long number ? number : -1;
    }
}
