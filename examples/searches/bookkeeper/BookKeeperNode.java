package searches;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.bookkeeper.client.BookKeeper.DigestType.CRC32;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.bookkeeper.client.BKException;
import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.client.BookKeeperAdmin;
import org.apache.bookkeeper.client.LedgerEntry;
import org.apache.bookkeeper.client.LedgerHandle;
import org.apache.bookkeeper.conf.ClientConfiguration;
import org.apache.bookkeeper.conf.ServerConfiguration;
import org.apache.bookkeeper.server.Main;
import org.apache.bookkeeper.zookeeper.ZooKeeperClient;
import org.apache.zookeeper.ZooKeeper;

/** A bookie or a client. A set consists of ledgers, and ZooKeeper has their IDs. */
public final class BookKeeperNode {

    private static final String METADATA = "zk+hierarchical://zookeeper:2181/ledgers";

    private final Map<String, LedgerHandle> writers = new ConcurrentHashMap<>();
    private final Map<Long, Contents> cache = new ConcurrentHashMap<>();
    private final ZooKeeper names;
    private final BookKeeper books;

    /** The entries of a closed ledger. They are cached for a second, which makes a seed much faster. */
    private record Contents(List<String> elements, long readAt) {}

    private BookKeeperNode(ZooKeeper names) throws Exception {
        this.names = names;
        var config = new ClientConfiguration().setAddEntryTimeout(1).setReadEntryTimeout(1);
        books = new BookKeeper(config.setMetadataServiceUri(METADATA).setZkTimeout(2000));
    }

    /** @param arguments the name of the node; for a bookie, also its configuration file */
    public static void main(String[] arguments) throws Exception {
        HttpFront.exitOnFailure();
        ZooKeeper names = ZooKeeperClient.newBuilder()
                .connectString("zookeeper:2181")
                .sessionTimeoutMs(10_000)
                .build();
        while (names.exists("/ledgers/INSTANCEID", false) == null) {
            if (arguments[0].equals("bookie-1")) {
                BookKeeperAdmin.initNewCluster(new ServerConfiguration().setMetadataServiceUri(METADATA));
            }
            Thread.sleep(100);
        }
        if (arguments.length == 1) {
            HttpFront.serve(arguments[0], new BookKeeperNode(names)::perform);
        } else {
            names.close();
            Main.main(new String[] {"--conf", arguments[1]});
        }
    }

    private String perform(String operation, List<String> arguments) throws Exception {
        return switch (operation) {
            case "add" ->
                Long.toString(add(arguments.getFirst(), arguments.getLast().getBytes(UTF_8)));
            case "list" -> list(arguments.getFirst());
            default -> "";
        };
    }

    private long add(String set, byte[] element) throws Exception {
        LedgerHandle ledger = writers.get(set);
        if (ledger != null) {
            try {
                return ledger.addEntry(element);
            } catch (BKException e) {
                writers.remove(set, ledger);
            }
        }
        ledger = books.createLedger(3, 3, 2, CRC32, new byte[0]);
        names.create("/" + set + "_" + ledger.getId(), new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
        writers.put(set, ledger);
        return ledger.addEntry(element);
    }

    private String list(String set) throws Exception {
        var elements = new TreeSet<String>();
        for (String name : names.getChildren("/", false)) {
            if (name.startsWith(set + "_")) {
                elements.addAll(read(Long.parseLong(name.substring(set.length() + 1))));
            }
        }
        return String.join(",", elements);
    }

    private List<String> read(long id) throws Exception {
        Contents cached = cache.get(id);
        if (cached != null && System.nanoTime() - cached.readAt() < 1_000_000_000) {
            return cached.elements();
        }
        var elements = new ArrayList<String>();
        LedgerHandle ledger = books.openLedger(id, CRC32, new byte[0]);
        try {
            if (ledger.getLastAddConfirmed() >= 0) {
                for (LedgerEntry entry : Collections.list(ledger.readEntries(0, ledger.getLastAddConfirmed()))) {
                    elements.add(new String(entry.getEntry(), UTF_8));
                }
            }
        } finally {
            ledger.close();
        }
        cache.put(id, new Contents(elements, System.nanoTime()));
        return elements;
    }
}
