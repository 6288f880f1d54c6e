package io.ordeal.harness.storefile;

import static java.util.stream.Collectors.toCollection;

import io.ordeal.harness.cluster.ClusterException;
import io.ordeal.harness.generate.Op;
import io.ordeal.harness.real.BlockingClients;
import io.ordeal.harness.workload.DataKind;
import io.ordeal.harness.workload.KeyedValue;
import io.ordeal.harness.workload.StoreOperation;
import io.ordeal.harness.workload.Workload;
import io.ordeal.histories.op.Outcome;
import io.ordeal.nemesis.cluster.Timeline;
import io.ordeal.nemesis.topology.NodeName;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Creates the tables of a database, and checks before a run what Ordeal assumes about it.
 *
 * @param system name of the file that describes it
 * @param serving the nodes that clients connect to
 * @param calls of the run
 */
record DatabaseSetup(
        String system,
        List<NodeName> serving,
        Timeline timeline,
        BlockingClients.Opening<Connection> opening,
        DatabaseCalls calls) {

    /** @throws ClusterException if the database cannot be tested as the file says */
    void perform() throws Exception {
        for (Workload part : calls.workload().parts()) {
            createTables(part);
            long began = timeline.nanos();
            var own = new DatabaseCalls(calls.database(), part);
            for (NodeName node : serving) {
                try (Connection connection = opening.open(node)) {
                    new StatementTrial(node, connection, own, timeline)
                            .await(system, serving.indexOf(node) + 1, part, began);
                }
            }
            List<StoreOperation> operations = DataKind.operationsOf(part);
            if (calls.database().hasTransactions()) {
                tryRollback(own, operations);
            }
            if (operations.stream().anyMatch(calls.database()::locksOneServer)) {
                tryLocks(own);
            }
        }
    }

    /** Uses the first node that lets clients create tables: replicas follow. */
    private void createTables(Workload part) throws Exception {
        Set<String> statements = DataKind.operationsOf(part).stream()
                .flatMap(operation -> calls.database().setup(operation).stream())
                .map(Template::prepared)
                .collect(toCollection(LinkedHashSet::new));
        var problems = new ArrayList<String>();
        for (NodeName node : serving) {
            try (Connection connection = opening.open(node);
                    Statement statement = connection.createStatement()) {
                for (String sql : statements) {
                    statement.execute(sql);
                }
                return;
            } catch (SQLException e) {
                problems.add("%s answers %s".formatted(node, e.getMessage()));
            }
        }
        throw new ClusterException("%s: setup: %s".formatted(system, String.join("; ", problems)));
    }

    private void tryRollback(DatabaseCalls part, List<StoreOperation> operations) throws Exception {
        Database database = calls.database();
        Optional<String> stays;
        try (Connection connection = opening.open(serving.getFirst())) {
            stays = new RollbackTrial(connection, part).operationThatStays();
        }
        if (stays.isEmpty()) {
            return;
        }
        if (operations.stream().anyMatch(database::needsTransactions)) {
            throw new ClusterException(
                    "%s: %s: a rollback does not undo it, but the usual statements of --workload %s need transactions. Use tables that have them, or add transactions: false"
                            .formatted(system, stays.get(), part.workload().name()));
        }
        operations.forEach(calls::distrustRollback);
    }

    /** A database never promised that a lock of one server keeps out the clients of others. Some only pretend to have such locks. */
    private void tryLocks(DatabaseCalls part) throws Exception {
        NodeName first = serving.getFirst();
        var lock = new KeyedValue("trial0-0", null).pair();
        var acquire = new Op(0, 0, "acquire", lock);
        try (Connection holder = opening.open(first)) {
            if (part.perform(holder, acquire).outcome() != Outcome.OK) {
                return;
            }
            for (NodeName node : serving) {
                try (Connection other = opening.open(node)) {
                    if (part.perform(other, acquire).outcome() == Outcome.OK) {
                        throw new ClusterException(
                                "%s: mutex: a client of %s gets a lock that a client of %s holds. The usual statements take advisory locks, which this database does not keep for all its clients; write statements under `mutex:`, or test other workloads"
                                        .formatted(system, node, first));
                    }
                }
            }
        }
    }
}
