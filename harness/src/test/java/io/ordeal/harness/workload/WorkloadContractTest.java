package io.ordeal.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.ordeal.harness.catalog.Workloads;
import io.ordeal.harness.client.HttpCalls.Send;
import io.ordeal.harness.client.HttpCalls.Step;
import io.ordeal.harness.client.HttpClient;
import io.ordeal.harness.client.Result;
import io.ordeal.harness.etcd.EtcdApi;
import io.ordeal.harness.generate.Generator;
import io.ordeal.harness.generate.Limit;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.generate.Simulated;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.harness.workload.AlteredCluster.Alteration;
import io.ordeal.harness.workload.StoreTrial.Defect;
import io.ordeal.histories.audit.Finding;
import io.ordeal.histories.op.Event;
import io.ordeal.histories.txn.ConsistencyModel;
import io.ordeal.nemesis.cluster.Wire.Reply.Answered;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for each of the {@link Workloads}, on correct and on incorrect stores. */
class WorkloadContractTest {

    /** Defects that a workload need not find. Of repeated writes to sets, half of the trials show something. */
    private static final Map<String, Set<Defect>> EXCLUDED = Map.of(
            "set", EnumSet.of(Defect.REPEATED_WRITES),
            "append", EnumSet.of(Defect.REPEATED_WRITES),
            "txn", EnumSet.of(Defect.REPEATED_WRITES),
            "unique-ids", EnumSet.of(Defect.REPEATED_WRITES, Defect.EFFECTIVE_REFUSALS));

    /** Those for which a store of keys is enough. The others have a {@link ServerDefect}. */
    static Stream<Workload> onKeys() {
        return EtcdApi.V2.workloads().stream().filter(workload -> !needsServer(workload));
    }

    private static boolean needsServer(Workload workload) {
        return ServerDefect.ALL.stream().anyMatch(defect -> defect.workload().equals(workload.name()));
    }

    static Stream<Arguments> defects() {
        return onKeys().flatMap(workload -> Stream.of(Defect.values())
                .filter(defect -> defect != Defect.NONE)
                .filter(defect ->
                        !EXCLUDED.getOrDefault(workload.name(), Set.of()).contains(defect))
                .map(defect -> Arguments.of(workload.name(), defect)));
    }

    static Stream<String> names() {
        return EtcdApi.V2.workloads().stream().map(Workload::name);
    }

    @ParameterizedTest
    @MethodSource("names")
    void correctStoreIsValid(String name) {
        Workload workload = Workloads.named(name);
        if (needsServer(workload)) {
            Finding finding = AlteredCluster.findingWithoutBug(name, new Alteration() {});
            assertThat(finding).as(finding.words()).isInstanceOf(Finding.Valid.class);
        } else {
            StoreTrial.assertValid(workload);
        }
    }

    @ParameterizedTest
    @MethodSource("defects")
    void defectsAreFoundAtAll(String name, Defect defect) {
        assertThat(StoreTrial.isEverDetected(Workloads.named(name), defect)).isTrue();
    }

    @ParameterizedTest
    @MethodSource("defects")
    @Tag("nightly")
    void defectsAreFound(String name, Defect defect) {
        assertThat(StoreTrial.detected(Workloads.named(name), defect)).isGreaterThan(0.5);
    }

    @ParameterizedTest
    @FieldSource("io.ordeal.harness.workload.ServerDefect#ALL")
    @Tag("control")
    void defectsOfServersAreFound(ServerDefect defect) {
        Finding finding = AlteredCluster.finding(defect.workload(), defect.alteration());
        assertThat(finding).isInstanceOf(Finding.Invalid.class);
        assertThat(finding.words()).contains(defect.words());
    }

    /** In a short run of many workloads, some key is hardly used before the recovery. */
    @ParameterizedTest
    @MethodSource("onKeys")
    void recoveryAloneIsEnoughForAVerdict(Workload workload) {
        for (int seed = 0; seed < 4 * Integer.getInteger("ordeal.scale", 1); seed++) {
            StoreTrial.assertValid(workload, seed % 4 * 5, seed);
        }
    }

    /** Otherwise a mixture of workloads could not tell its operations apart, nor a report its keys. */
    @ParameterizedTest
    @MethodSource("names")
    void noOtherWorkloadOwnsItsOperations(String name) {
        TestPlan plan = TestPlan.builder().build();
        Generator operations = Workloads.named(name).operations(plan);
        assertThat(Simulated.failing(4, new Limit(200, operations)))
                .extracting(Event::value)
                .hasSize(400)
                .allSatisfy(value -> assertThat(owners(value)).containsExactly(name))
                .allSatisfy(value -> assertThat(owners(List.of(key(value), ""))).containsExactly(name));
    }

    /** Otherwise a node that answers every request with an error would count as available. */
    @ParameterizedTest
    @MethodSource("names")
    void errorsTellOfAServerThatCannotServe(String name) {
        TestPlan plan = TestPlan.builder().build();
        Workload workload = Workloads.named(name);
        for (Event event : Simulated.failing(4, new Limit(200, workload.operations(plan)))) {
            Step step = EtcdApi.V2.calls(workload, plan).begin(new Op(0, 0, event.f(), event.value()));
            while (step instanceof Send send) {
                step = send.next().apply(new Answered(503, Map.of(), "{}"));
            }
            assertThat(((Result) step).error()).as("%s", event).get(STRING).matches(HttpClient::tellsOfServerError);
        }
    }

    @Test
    void noTwoWorkloadsHaveTheSameKeys() {
        Stream<Workload> all = Stream.concat(
                Workloads.known().stream().filter(workload -> !(workload instanceof TransactionWorkload)),
                Stream.of(new TransactionWorkload(ConsistencyModel.SERIALIZABLE)));
        assertThat(all.map(Workload::keyPrefix)).doesNotHaveDuplicates();
    }

    private static Stream<String> owners(@Nullable Object value) {
        return EtcdApi.V2.workloads().stream()
                .filter(workload -> workload.owns(value))
                .map(Workload::name);
    }

    /** Returns the key of a pair {@code [key value]}, or of the first of some {@linkplain io.ordeal.histories.op.TransactionStep steps}. */
    private static Object key(@Nullable Object value) {
        Object first = ((List<?>) Objects.requireNonNull(value)).getFirst();
        return first instanceof List<?> step ? step.get(1) : first;
    }
}
