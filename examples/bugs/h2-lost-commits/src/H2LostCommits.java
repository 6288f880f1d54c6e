package bugs;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** Counts the rows of a table, inserts more, and ends without closing the database. Each row is committed and synced. */
public final class H2LostCommits {

    private H2LostCommits() {}

    /** @param arguments the path of the database, and the number of seconds for which to insert */
    public static void main(String[] arguments) throws SQLException, InterruptedException {
        try (Connection connection = DriverManager.getConnection("jdbc:h2:" + arguments[0] + ";WRITE_DELAY=0");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS numbers (number INT PRIMARY KEY)");
            int rows = count(statement);
            System.out.println("found " + rows);
            long end = System.nanoTime()
                    + Duration.ofSeconds(Long.parseLong(arguments[1])).toNanos();
            while (System.nanoTime() - end < 0) {
                rows++;
                statement.execute("INSERT INTO numbers VALUES (" + rows + ")");
                statement.execute("CHECKPOINT SYNC");
                Thread.sleep(100);
            }
            System.out.println("committed " + count(statement));
            // As after kill -9, no shutdown hook runs. No statement is in progress.
            Runtime.getRuntime().halt(0);
        }
    }

    private static int count(Statement statement) throws SQLException {
        try (ResultSet result = statement.executeQuery("SELECT COUNT(*) FROM numbers")) {
            result.next();
            return result.getInt(1);
        }
    }
}
