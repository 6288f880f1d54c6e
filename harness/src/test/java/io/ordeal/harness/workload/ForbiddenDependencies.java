package io.ordeal.harness.workload;

import io.ordeal.harness.etcd.EtcdApi;
import io.ordeal.harness.storefile.definition.StoreDefinition;

/** Violates rules of the architecture, so that a test can see them fail. */
final class ForbiddenDependencies {

    private ForbiddenDependencies() {}

    static boolean usesEtcd(String storeFile) {
        return StoreDefinition.parse(storeFile).toString().contains(EtcdApi.V2.label());
    }
}
