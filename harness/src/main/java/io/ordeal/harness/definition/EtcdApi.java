package io.ordeal.harness.definition;

import io.ordeal.harness.plan.TestPlan;
import java.util.stream.Stream;

/** An HTTP API of etcd, whose operations need no description. */
public enum EtcdApi implements StoreAccess {
    V2("etcd-v2"),
    /** JSON over HTTP, as etcd's gRPC gateway has it. */
    V3("etcd-v3");

    private final String text;

    EtcdApi(String text) {
        this.text = text;
    }

    static EtcdApi parse(YamlFields.YamlValue value) {
        return Stream.of(values())
                .filter(api -> api.text.equals(value.text()))
                .findFirst()
                .orElseThrow(() -> value.problem("unknown API \"%s\"; those that need no description are %s and %s"
                        .formatted(value.text(), V2.text, V3.text)));
    }

    /** Returns whether clients use the API v3 in a run: a system of its name does, and stores whose description says so. */
    public static boolean isV3(TestPlan plan) {
        return plan.definition().isEmpty()
                ? plan.system().equals(V3.text)
                : StoreDefinition.parse(plan.definition()).access() == V3;
    }
}
