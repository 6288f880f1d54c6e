package io.ordeal.junit.published;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.junit.Ordeal;
import io.ordeal.junit.Transactions;
import io.ordeal.jvm.Program;
import java.sql.Connection;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@PublishedBug(
        system = "HSQLDB 2.7.4",
        published = "With MVCC, SERIALIZABLE is snapshot isolation, which allows write skew.",
        source = "its manual",
        link = "https://hsqldb.org/doc/2.0/guide/sessions-chapt.html",
        fault = "none",
        anomaly = "write skew",
        valid = "locks in place of MVCC")
@Tag("nightly")
class HsqldbWriteSkewTest {
    static final String TABLE = "lists (name varchar(100) PRIMARY KEY, elements varchar(9999))";

    @RegisterExtension
    static final Ordeal WITH_MVCC = servers("mvcc");

    @RegisterExtension
    static final Ordeal WITH_LOCKS = servers("locks");

    static Ordeal servers(String transactions) {
        String database = "file:$data/shop;hsqldb.write_delay=false;sql.syntax_mys=true;hsqldb.tx=" + transactions;
        String[] options = {"--address", "0.0.0.0", "--database.0", database, "--dbname.0", "shop"};
        Program server = Program.of("org.hsqldb:hsqldb:2.7.4").main("org.hsqldb.server.Server", options);
        return Ordeal.processes(1, (name, others) -> server.port(9001));
    }

    @Test
    void isFound() {
        assertThat(transactions(WITH_MVCC)).isSerializable();
    }

    @Test
    void staysValid() {
        assertThat(transactions(WITH_LOCKS)).isSerializable();
    }

    static Transactions<Connection> transactions(Ordeal servers) {
        return servers.transactions(node -> {
                    Connection connection = SqlLists.connect(
                            node, "jdbc:hsqldb:hsql://%s:%d/shop?user=SA", Connection.TRANSACTION_SERIALIZABLE);
                    connection.createStatement().execute("CREATE TABLE IF NOT EXISTS " + TABLE);
                    return connection;
                })
                .perform((connection, txn) -> txn.run(
                        list -> SqlLists.read(connection, list),
                        (list, element) -> SqlLists.appendInMysql(connection, list, element)))
                .time(Duration.ofSeconds(4))
                .under();
    }
}
