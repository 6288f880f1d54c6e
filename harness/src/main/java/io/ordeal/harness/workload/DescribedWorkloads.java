package io.ordeal.harness.workload;

import io.ordeal.harness.definition.ClientProgram;
import io.ordeal.harness.definition.Database;
import io.ordeal.harness.definition.EtcdApi;
import io.ordeal.harness.definition.StoreAccess;
import io.ordeal.harness.definition.StoreDefinition;
import io.ordeal.harness.definition.StoreOperation;
import io.ordeal.harness.generate.ListAppend;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.plan.InvalidPlanException;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.histories.op.TransactionStep;
import java.util.List;
import java.util.Optional;

/** Workloads of stores that users describe, and the operations that a description has to have for them. */
public final class DescribedWorkloads {

    /** One for each kind of data, with the weakest promise, since a file does not say what its store keeps. */
    private static final List<String> WEAKEST = List.of(
            "register",
            "queue-at-least-once",
            "set-eventual",
            "counter",
            "ids",
            "mutex",
            "log",
            "bank",
            "txn-read-committed");

    private DescribedWorkloads() {}

    /**
     * Returns a workload for each kind of data that a store has. Of a client program, only keys are known. The usual locks of a database count only
     * if it has one node.
     */
    static List<Workload> all(StoreAccess access, int nodes) {
        return WEAKEST.stream()
                .limit(access instanceof ClientProgram ? 1 : WEAKEST.size())
                .map(name -> fitted(access, Workloads.named(name)))
                .filter(part -> operations(part).stream()
                        .allMatch(each -> access.lack(each).isEmpty()))
                .filter(part -> nodes == 1
                        || !(access instanceof Database database)
                        || operations(part).stream().noneMatch(database::locksOneServer))
                .toList();
    }

    private static Workload fitted(StoreAccess access, Workload part) {
        if (part instanceof MutexWorkload && access.lack(StoreOperation.BREAK).isEmpty()) {
            return new MutexWorkload(Optional.empty(), false, true);
        }
        return part.name().equals(TestPlan.DEFAULT_WORKLOAD)
                ? new RegisterWorkload(access.lack(StoreOperation.CAS).isEmpty())
                : part;
    }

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
        List<Workload> parts =
                named.parts().stream().map(part -> fitted(access, part)).toList();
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
        for (StoreOperation operation : operations) {
            access.lack(operation).ifPresent(remedy -> {
                throw new InvalidPlanException("%s has no %s, which --workload %s needs; %s"
                        .formatted(plan.system(), operation.field(), part.name(), remedy));
            });
        }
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
                        .filter(each -> part.functions().contains(each.name())
                                || (each.equals(StoreOperation.BREAK)
                                        && part instanceof MutexWorkload locks
                                        && locks.breaks()))
                        .toList();
    }

    /** Returns what a file calls an operation of a workload. */
    public static StoreOperation operation(Workload workload, Op op) {
        return find(workload, op)
                .orElseThrow(() ->
                        new IllegalArgumentException("not an operation of %s: %s".formatted(workload.name(), op)));
    }

    /** Returns what a file calls a step of a transaction. */
    public static StoreOperation operation(TransactionStep step) {
        List<StoreOperation> readAndAppend = StoreOperation.of(StoreOperation.TRANSACTIONS);
        return ListAppend.isRead(step) ? readAndAppend.getFirst() : readAndAppend.getLast();
    }

    /** Returns what a file calls an operation; empty if it cannot describe it. */
    public static Optional<StoreOperation> find(Workload workload, Op op) {
        if (op.f().equals(ListAppend.F)) {
            return Optional.of(StoreOperation.COMMIT);
        }
        return workload.parts().stream()
                .filter(part -> workload.parts().size() == 1 || part.owns(op.value()))
                .flatMap(part -> operations(part).stream())
                .filter(each -> each.name().equals(op.f()))
                .findFirst();
    }
}
