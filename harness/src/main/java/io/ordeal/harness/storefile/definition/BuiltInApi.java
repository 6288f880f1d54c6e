package io.ordeal.harness.storefile.definition;

import io.ordeal.harness.etcd.EtcdApi;
import java.util.stream.Stream;

/** An API of etcd, whose operations need no description. */
public record BuiltInApi(EtcdApi api) implements StoreAccess {

    static BuiltInApi parse(YamlFields.YamlValue value) {
        return Stream.of(EtcdApi.values())
                .filter(api -> api.label().equals(value.text()))
                .findFirst()
                .map(BuiltInApi::new)
                .orElseThrow(() -> value.problem("unknown API \"%s\"; the built-in APIs are %s and %s"
                        .formatted(value.text(), EtcdApi.V2.label(), EtcdApi.V3.label())));
    }
}
