package io.ordeal.harness.workload;

import io.ordeal.harness.definition.ClientProgram;
import io.ordeal.harness.definition.EtcdApi;
import io.ordeal.harness.definition.StoreAccess;
import io.ordeal.harness.definition.StoreDefinition;
import io.ordeal.harness.definition.StoreOperation;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.plan.InvalidPlanException;
import io.ordeal.harness.plan.TestPlan;
import java.util.List;
import java.util.Optional;

/** Workloads of stores that users describe, and the operations that a description has to have for them. */
public final class DescribedWorkloads {

    private DescribedWorkloads() {}

    /**
     * Returns a workload with the operations that the store of a plan has.
     *
     * @throws InvalidPlanException if it lacks one that the workload needs; the message names the remedy
     */
    static Workload of(TestPlan plan, Workload named) {
        StoreAccess access = StoreDefinition.parse(plan.definition()).access();
        if (access instanceof EtcdApi) {
            return named;
        }
        List<Workload> parts = named.parts().stream()
                .map(part -> part.name().equals(TestPlan.DEFAULT_WORKLOAD)
                        ? new RegisterWorkload(access.has(
                                StoreOperation.of(StoreOperation.KEYS).getLast()))
                        : part)
                .toList();
        parts.forEach(part -> require(plan, access, part));
        return MixedWorkload.of(parts);
    }

    private static void require(TestPlan plan, StoreAccess access, Workload part) {
        List<StoreOperation> operations = operations(part);
        if (operations.isEmpty() && !(access instanceof ClientProgram)) {
            throw new InvalidPlanException(
                    "%s cannot describe the operations of --workload %s, but a `client:` can have them"
                            .formatted(plan.system(), part.name()));
        }
        operations.stream().filter(each -> !access.has(each)).findFirst().ifPresent(missing -> {
            throw new InvalidPlanException("%s has no %s, which --workload %s needs; %s"
                    .formatted(plan.system(), missing.field(), part.name(), access.remedy(missing)));
        });
    }

    /** Returns the operations of a workload that is no mixture; none if a file cannot describe them. */
    public static List<StoreOperation> operations(Workload part) {
        String data = part.name().equals(TestPlan.DEFAULT_WORKLOAD)
                ? StoreOperation.KEYS
                : part.name().split("-", 2)[0];
        List<StoreOperation> all = StoreOperation.of(data);
        return data.equals(StoreOperation.TRANSACTIONS)
                ? all
                : all.stream()
                        .filter(each -> part.functions().contains(each.name()))
                        .toList();
    }

    /** Returns what a file calls an operation of a workload. */
    public static StoreOperation operation(Workload workload, Op op) {
        return operation(workload, op, op.f());
    }

    /** @param name of the operation, or of a step of a transaction */
    public static StoreOperation operation(Workload workload, Op op, String name) {
        return find(workload, op, name)
                .orElseThrow(() ->
                        new IllegalArgumentException("not an operation of %s: %s".formatted(workload.name(), op)));
    }

    /** Returns the same; empty if a file cannot describe it. */
    public static Optional<StoreOperation> find(Workload workload, Op op, String name) {
        return workload.parts().stream()
                .filter(part -> workload.parts().size() == 1 || part.owns(op.value()))
                .flatMap(part -> operations(part).stream())
                .filter(each -> each.name().equals(name))
                .findFirst();
    }
}
