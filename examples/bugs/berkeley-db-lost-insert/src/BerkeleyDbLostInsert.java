package bugs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sleepycat.je.Database;
import com.sleepycat.je.DatabaseConfig;
import com.sleepycat.je.DatabaseEntry;
import com.sleepycat.je.Environment;
import com.sleepycat.je.EnvironmentConfig;
import com.sleepycat.je.LockMode;
import com.sleepycat.je.OperationStatus;
import com.sleepycat.je.Transaction;
import com.sleepycat.je.TransactionConfig;
import java.io.File;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Two serializable transactions add 1 to the same counter. */
public final class BerkeleyDbLostInsert {

    private static final TransactionConfig SERIALIZABLE = new TransactionConfig().setSerializableIsolation(true);

    private BerkeleyDbLostInsert() {}

    /** @param arguments the folder of the database, and "control" if the counter exists from the start */
    public static void main(String[] arguments) throws Exception {
        var config = new EnvironmentConfig().setAllowCreate(true).setTransactional(true);
        config.setLockTimeout(30, TimeUnit.SECONDS).setConfigParam(EnvironmentConfig.FREE_DISK, "0");
        var counters = new DatabaseConfig().setAllowCreate(true).setTransactional(true);
        try (var environment = new Environment(new File(arguments[0]), config);
                Database database = environment.openDatabase(null, "counters", counters)) {
            database.put(null, entry("a"), entry("0"));
            database.put(null, entry("z"), entry("0"));
            if (arguments[1].equals("control")) {
                database.put(null, entry("counter"), entry("0"));
            }
            incrementTwice(environment, database);
            System.out.println("After two increments, the counter is " + read(database, null) + ".");
        }
    }

    private static void incrementTwice(Environment environment, Database database) throws Exception {
        Transaction first = environment.beginTransaction(null, SERIALIZABLE);
        int seen = read(database, first);
        var other = new FutureTask<Void>(() -> {
            Transaction second = environment.beginTransaction(null, SERIALIZABLE);
            increment("second", database, second, read(database, second));
            return null;
        });
        new Thread(other).start();
        while (environment.getStats(null).getNWaiters() == 0 && !other.isDone()) {
            Thread.sleep(10);
        }
        System.out.println("The second transaction waits for a lock of the first.");
        increment("first", database, first, seen);
        other.get();
    }

    private static int read(Database database, Transaction txn) {
        var value = new DatabaseEntry();
        OperationStatus status = database.get(txn, entry("counter"), value, txn == null ? null : LockMode.RMW);
        return status == OperationStatus.NOTFOUND ? 0 : Integer.parseInt(new String(value.getData(), UTF_8));
    }

    private static void increment(String name, Database database, Transaction txn, int seen) {
        database.put(txn, entry("counter"), entry(Integer.toString(seen + 1)));
        System.out.println("The " + name + " transaction has read " + seen + ", and commits " + (seen + 1) + ".");
        txn.commit();
    }

    private static DatabaseEntry entry(String text) {
        return new DatabaseEntry(text.getBytes(UTF_8));
    }
}
