package io.ordeal.harness.workload;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.harness.client.HttpCalls.Send;
import io.ordeal.harness.client.HttpCalls.Step;
import io.ordeal.harness.cluster.Clusters;
import io.ordeal.harness.etcd.AuthWorkload;
import io.ordeal.harness.etcd.EtcdApi;
import io.ordeal.harness.etcd.MembershipWorkload;
import io.ordeal.harness.etcd.WatchWorkload;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.generate.Simulated;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.op.Event.Invocation;
import io.ordeal.nemesis.cluster.Wire.Call;
import io.ordeal.nemesis.cluster.Wire.Reply;
import io.ordeal.nemesis.cluster.Wire.Reply.Answered;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecoveryRequestTest {

    /** Both are left by requests that had no answer and took effect late. */
    @Test
    void whatLateRequestsLeaveIsRemoved() {
        assertThat(callAfter(new AuthWorkload(), "refused", "auth", 1000L, new Answered(200, Map.of(), "{}")))
                .contains("PUT /v2/auth/users/u1000 ", "revoke");

        Reply cleared = new Answered(400, Map.of(), "{\"errorCode\":401}");
        assertThat(callAfter(new AuthWorkload(), "refused", "auth", 1001L, cleared))
                .contains("revoke");

        Reply tooMany = new Answered(500, Map.of(), "{}");
        Reply list = new Answered(
                200, Map.of(), "{\"members\":[{\"id\":\"a1\",\"peerURLs\":[\"http://127.0.0.1:50003\"]}]}");
        assertThat(callAfter(new MembershipWorkload(), "add", "members", 50_001L, tooMany, list))
                .startsWith("DELETE /v2/members/a1 ");
    }

    @Test
    void noClientWritesBeforeAllHaveRead() {
        assertThat(recovery(true)).matches("(read )+(write |add |read )+").startsWith("read ".repeat(3 * (2 + 2)));
    }

    @Test
    void clientsDoNotWaitForEachOtherWhereANodeMayStayAway() {
        assertThat(recovery(false)).doesNotStartWith("read ".repeat(3 * (2 + 2)));
    }

    @Test
    void watcherWhoseEventIsGoneWritesAgain() {
        TestPlan plan = TestPlan.builder().keys(1).concurrency(1).build();
        var results = new ArrayDeque<Object>(
                List.of(List.of(5L, -1L), List.of(), List.of(9L, -1L), List.of(List.of(9L, -1L))));
        List<Event> events = Simulated.answering(
                1, value -> KeyedValue.of(value).with(results.remove()).pair(), new WatchWorkload().recovery(plan));
        assertThat(events)
                .filteredOn(Invocation.class::isInstance)
                .extracting(Event::f)
                .containsExactly("write", "watch", "write", "watch");
    }

    /** Returns the functions that three clients invoke on two registers and two sets. */
    private static String recovery(boolean availability) {
        TestPlan plan = TestPlan.builder()
                .workload("register,set")
                .keys(2)
                .concurrency(3)
                .availability(availability)
                .build();
        return Simulated.perfect(3, Clusters.workload(plan).recovery(plan)).stream()
                .filter(Invocation.class::isInstance)
                .map(event -> event.f() + " ")
                .collect(joining());
    }

    /** Returns what the client sends after these replies. */
    private static String callAfter(Workload workload, String f, String key, long value, Reply... replies) {
        TestPlan plan = TestPlan.builder().faults("none").build();
        Step step = EtcdApi.V2.calls(workload, plan).begin(new Op(0, 0, f, new KeyedValue(key, value).pair()));
        for (Reply reply : replies) {
            step = ((Send) step).next().apply(reply);
        }
        Call call = ((Send) step).call();
        return call.method() + " " + call.target() + " " + call.form();
    }
}
