package io.ordeal.harness.workload;

import static java.util.stream.Collectors.joining;

import io.ordeal.harness.definition.EtcdApi;
import io.ordeal.harness.definition.StoreAccess;
import io.ordeal.harness.definition.StoreDefinition;
import io.ordeal.harness.plan.InvalidPlanException;
import io.ordeal.harness.plan.TestPlan;
import io.ordeal.histories.txn.ConsistencyModel;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The workloads by name. To add one, write a {@link Workload} and add a line to {@link #ALL}. */
public final class Workloads {

    /** All workloads, in the order in which help texts list them. */
    public static final List<Workload> ALL = List.of( //
            RegisterWorkload.withDeletes(), //
            new WatchWorkload(), //
            new AppendWorkload(), //
            new SingleKeyTransactionWorkload(), //
            new TtlWorkload(), //
            new LockWorkload(), //
            new QueueWorkload(), //
            new AuthWorkload(), //
            new AccountsWorkload(), //
            new MembershipWorkload(), //
            new CounterWorkload(), //
            new UniqueIdsWorkload(), //
            new DirectoryWorkload(), //
            new SetWorkload(), //
            new RequestsWorkload());

    /** Those for stores with another API than etcd, whose tests bring the clients along. */
    static final List<Workload> OF_OTHER_STORES = List.of( //
            new QueueWorkload(QueueWorkload.Promise.IN_ORDER),
            new QueueWorkload(QueueWorkload.Promise.EXACTLY_ONCE),
            new QueueWorkload(QueueWorkload.Promise.AT_LEAST_ONCE),
            new SetWorkload(false), //
            new IdsWorkload(), //
            new MutexWorkload(), //
            new BankWorkload(), //
            new LogWorkload());

    /** The name that stands for a mixture that each seed draws. */
    public static final String ALL_NAMES = "all";

    private static final int LARGEST_MIXTURE = 5;

    private Workloads() {}

    /** Returns every workload that {@code --workload} can name. Those of transactions come last. */
    public static List<Workload> known() {
        Stream<Workload> transactions = Stream.of(ConsistencyModel.values()).map(TransactionWorkload::new);
        return Stream.concat(Stream.concat(ALL.stream(), OF_OTHER_STORES.stream()), transactions)
                .toList();
    }

    /** Returns those whose operations the system of a plan has. */
    public static List<Workload> all(TestPlan plan) {
        if (EtcdApi.isV3(plan)) {
            return ALL.stream().filter(EtcdV3Calls::has).toList();
        }
        StoreAccess access = plan.definition().isEmpty()
                ? EtcdApi.V2
                : StoreDefinition.parse(plan.definition()).access();
        List<Workload> described = access == EtcdApi.V2 ? ALL : DescribedWorkloads.all(access, plan.nodes());
        // Without any, the refusal of the usual one says what to add.
        return described.isEmpty() ? List.of(ALL.getFirst()) : described;
    }

    /** Returns the names of a random mixture: two to five workloads, with commas between them. */
    public static String draw(SplittableRandom random) {
        return draw(ALL, random);
    }

    /** Returns the same for some of the workloads. The last one, which in {@link #ALL} makes any request, is in more than half of the mixtures. */
    public static String draw(List<Workload> among, SplittableRandom random) {
        var left = new ArrayList<>(among);
        int size = Math.min(left.size(), random.nextInt(2, LARGEST_MIXTURE + 1));
        int kept = random.nextInt(2);
        while (left.size() > size) {
            left.remove(random.nextInt(left.size() - kept));
        }
        return left.stream().map(Workload::name).collect(joining(","));
    }

    /**
     * Returns a workload, or a mixture of several.
     *
     * @param names one name, or some with commas between them. {@code all} is not among them: its place in a plan is taken by
     *     the names that a seed {@linkplain #draw draws}.
     * @throws InvalidPlanException if there is no workload of a name; the message lists the names
     */
    public static Workload named(String names) {
        List<Workload> parts = Stream.of(names.split(",", -1))
                .map(String::strip)
                .distinct()
                .map(Workloads::one)
                .toList();
        return MixedWorkload.of(parts);
    }

    /**
     * Returns the workload of a plan, with the operations that its system under test has.
     *
     * @throws InvalidPlanException if there is no such workload, or the system does not support it
     */
    public static Workload of(TestPlan plan) {
        Workload named = named(plan.workload());
        if (EtcdApi.isV3(plan)) {
            return EtcdV3Calls.of(named);
        }
        if (plan.definition().isEmpty()) {
            named.calls(plan);
            return named;
        }
        return DescribedWorkloads.of(plan, named);
    }

    /** Returns the parts of the workload of a run; none if only the test that made the run knows it. */
    public static List<Workload> parts(TestPlan plan) {
        return plan.workload().equals(ObjectWorkload.NAME)
                ? List.of()
                : named(plan.workload()).parts();
    }

    private static Workload one(String name) {
        if (name.equals(ALL_NAMES)) {
            throw new InvalidPlanException("the workload 'all' stands by itself, for a mixture that each seed draws");
        }
        if (name.equals(ObjectWorkload.NAME)) {
            throw new InvalidPlanException("only the test that made this run has the class that says what is right");
        }
        return known().stream()
                .filter(workload -> workload.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new InvalidPlanException("unknown workload '%s': must be one of %s"
                        .formatted(name, ALL.stream().map(Workload::name).collect(joining(", ")))));
    }
}
