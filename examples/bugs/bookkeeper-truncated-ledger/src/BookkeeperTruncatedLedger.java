package bugs;

import static org.apache.bookkeeper.client.BookKeeper.DigestType.CRC32;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.client.BookKeeperAdmin;
import org.apache.bookkeeper.client.LedgerHandle;
import org.apache.bookkeeper.conf.ClientConfiguration;
import org.apache.bookkeeper.conf.ServerConfiguration;
import org.apache.bookkeeper.server.Main;
import org.apache.bookkeeper.server.conf.BookieConfiguration;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/** Writes ledgers to two bookies, and recovers them while the disk of one bookie fails. */
public final class BookkeeperTruncatedLedger {

    private static final int LEDGERS = 100;
    private static final byte[] PASSWORD = new byte[0];

    private BookkeeperTruncatedLedger() {}

    /** @param arguments "fail" or "kill", and a folder; or "bookie", a folder, and the address of the metadata */
    public static void main(String[] arguments) throws Exception {
        System.setProperty("java.net.preferIPv4Stack", "true");
        if (arguments[0].equals("bookie")) {
            startBookie(arguments[1], arguments[2]);
            // The input ends with the parent process.
            System.in.readAllBytes();
        } else {
            try {
                show(arguments[0].equals("kill"), arguments[1]);
            } catch (Exception e) {
                System.out.println("The program has failed: " + e);
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static void show(boolean kills, String folder) throws Exception {
        String metadata = startZooKeeper(new File(folder, "zookeeper"));
        BookKeeperAdmin.initNewCluster(new ServerConfiguration().setMetadataServiceUri(metadata));
        Process victim = forkBookie(folder + "/victim", metadata);
        startBookie(folder + "/healthy", metadata);
        var config = new ClientConfiguration().setMetadataServiceUri(metadata);
        var client = new BookKeeper(config);
        while (new BookKeeperAdmin(client).getAvailableBookies().size() < 2) {
            Thread.sleep(100);
        }
        Thread.sleep(500);
        var ledgers = new ArrayList<Long>();
        while (ledgers.size() < LEDGERS) {
            LedgerHandle ledger = client.createLedger(2, 2, 2, CRC32, PASSWORD);
            ledger.addEntry(new byte[] {1});
            ledgers.add(ledger.getId());
        }
        System.out.println("Both bookies have synced and acknowledged one entry in each of " + LEDGERS + " ledgers.");
        startBookie(folder + "/spare", metadata);
        if (kills) {
            victim.destroyForcibly().waitFor();
            System.out.println("One bookie is killed.");
        } else if (new ProcessBuilder("prlimit", "--fsize=0", "--pid=" + victim.pid())
                        .start()
                        .waitFor()
                == 0) {
            System.out.println("One bookie can no longer write to its files.");
        } else {
            throw new IOException("prlimit has failed");
        }
        recover(new BookKeeper(config), ledgers);
    }

    /** Spreads the recoveries over two seconds. Then it opens each ledger again, and counts the empty ones. */
    private static void recover(BookKeeper client, List<Long> ledgers) throws Exception {
        var pending = new CountDownLatch(ledgers.size());
        for (long id : ledgers) {
            client.asyncOpenLedger(id, CRC32, PASSWORD, (code, ledger, context) -> pending.countDown(), null);
            Thread.sleep(20);
        }
        pending.await();
        int empty = 0;
        for (long id : ledgers) {
            LedgerHandle ledger = client.openLedger(id, CRC32, PASSWORD);
            empty += ledger.getLastAddConfirmed() < 0 ? 1 : 0;
            ledger.close();
        }
        System.out.println("After their recovery, " + empty + " ledgers are closed and empty.");
    }

    private static String startZooKeeper(File folder) throws Exception {
        var factory = ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        factory.startup(new ZooKeeperServer(folder, folder, 2000));
        return "zk+hierarchical://127.0.0.1:" + factory.getLocalPort() + "/ledgers";
    }

    private static Process forkBookie(String folder, String metadata) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String jars = System.getProperty("java.class.path");
        return new ProcessBuilder(
                        java, "-cp", jars, BookkeeperTruncatedLedger.class.getName(), "bookie", folder, metadata)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static void startBookie(String folder, String metadata) throws Exception {
        var config = new ServerConfiguration().setMetadataServiceUri(metadata);
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            config.setBookiePort(free.getLocalPort());
        }
        config.setAllowLoopback(true).setListeningInterface("lo").setAdvertisedAddress("127.0.0.1");
        config.setJournalDirName(folder + "/journal").setLedgerDirNames(new String[] {folder + "/ledgers"});
        config.setDiskUsageThreshold(0.999f).setDiskUsageWarnThreshold(0.999f);
        config.setLedgerStorageClass("org.apache.bookkeeper.bookie.SortedLedgerStorage");
        Main.buildBookieServer(new BookieConfiguration(config)).start();
    }
}
