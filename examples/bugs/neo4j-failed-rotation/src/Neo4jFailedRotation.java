package bugs;

import java.nio.file.Path;
import org.neo4j.configuration.GraphDatabaseSettings;
import org.neo4j.dbms.api.DatabaseManagementService;
import org.neo4j.dbms.api.DatabaseManagementServiceBuilder;
import org.neo4j.graphdb.GraphDatabaseService;
import org.neo4j.graphdb.Transaction;

/** Creates nodes in an embedded Neo4j, one in each transaction, or counts them. */
public final class Neo4jFailedRotation {

    private Neo4jFailedRotation() {}

    /** @param arguments "write", "write-until-error" or "count", and the folder of the database */
    public static void main(String[] arguments) {
        DatabaseManagementService service = new DatabaseManagementServiceBuilder(Path.of(arguments[1]))
                .setConfig(GraphDatabaseSettings.udc_enabled, false)
                .setConfig(GraphDatabaseSettings.logical_log_rotation_threshold, 256 * 1024L)
                .build();
        GraphDatabaseService database = service.database("neo4j");
        if (arguments[0].equals("count")) {
            try (Transaction transaction = database.beginTx()) {
                System.out.println("The database opens with "
                        + transaction.getAllNodes().stream().count() + " nodes.");
            }
        } else {
            System.out.println(write(database, arguments[0].equals("write")) + " transactions are committed.");
        }
        // As after kill -9, no shutdown hook runs. No transaction is in progress.
        Runtime.getRuntime().halt(0);
    }

    private static int write(GraphDatabaseService database, boolean afterError) {
        int committed = 0;
        int last = 1000;
        for (int number = 1; number <= last; number++) {
            try (Transaction transaction = database.beginTx()) {
                transaction.createNode().setProperty("text", "é".repeat(1000));
                transaction.commit();
                committed++;
            } catch (RuntimeException e) {
                System.out.println("Transaction " + number + " fails: " + e.getMessage());
                last = Math.min(last, afterError ? number + 20 : number);
            }
        }
        return committed;
    }
}
