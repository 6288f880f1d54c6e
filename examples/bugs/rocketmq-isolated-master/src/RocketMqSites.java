package bugs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Two sites with one broker each. This program is at the near one, and the name server with the controller is at the far one. */
final class RocketMqSites {

    static final String NEAR = "10.0.0.1";
    static final String FAR = "10.0.0.2";
    static final String NAME_SERVER = FAR + ":9876";
    static final String CONTROLLER = FAR + ":9877";
    static final String GROUP = "group";

    /** Each broker has a topic with the name of its cluster. */
    static final String TOPIC = "cluster";

    private static final List<String> AT_FAR_SITE = List.of("nsenter", "--net=/run/netns/far");

    private static final String CONTROLLER_SETTINGS = """
            enableControllerInNamesrv=true
            enableElectUncleanMaster=false
            controllerDLegerGroup=controllers
            controllerDLegerPeers=n0-10.0.0.2:9877
            controllerDLegerSelfId=n0
            mappedFileSize=1048576
            """;

    private static final String BROKER_SETTINGS = """
            enableControllerMode=true
            flushDiskType=SYNC_FLUSH
            allAckInSyncStateSet=true
            minInSyncReplicas=2
            brokerRole=SLAVE
            brokerId=-1
            brokerClusterName=cluster
            brokerName=group
            namesrvAddr=10.0.0.2:9876
            controllerAddr=10.0.0.2:9877
            mappedFileSizeCommitLog=8388608
            maxHashSlotNum=100
            maxIndexNum=4000
            timerWheelEnable=false
            """;

    private final Path work;

    RocketMqSites(Path work) {
        this.work = work;
    }

    void startController() throws IOException {
        start("controller", FAR, "org.apache.rocketmq.namesrv.NamesrvStartup", CONTROLLER_SETTINGS);
    }

    void startBroker(String site) throws IOException {
        String addresses = "brokerIP1=" + site + "\nbrokerIP2=" + site + "\n";
        start(site, site, "org.apache.rocketmq.broker.BrokerStartup", BROKER_SETTINGS + addresses);
    }

    private void start(String name, String site, String main, String settings) throws IOException {
        Path home = Files.createDirectories(work.resolve(name));
        List<String> command = new ArrayList<>(site.equals(FAR) ? AT_FAR_SITE : List.of());
        command.addAll(List.of("java", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        for (String opened : List.of("java.lang", "java.nio", "jdk.internal.ref", "sun.nio.ch")) {
            command.add("--add-opens=java.base/" + opened + "=ALL-UNNAMED");
        }
        command.addAll(List.of("-Duser.home=" + home, "-Djava.io.tmpdir=" + home, "-Drocketmq.home.dir=" + home));
        command.addAll(List.of("-Dtls.server.mode=disabled", "-cp", System.getProperty("java.class.path"), main));
        command.addAll(List.of(
                "-c", Files.writeString(home.resolve("settings"), settings).toString()));
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("output").toFile())
                .start();
    }

    /** @param state "up" or "down" */
    void setLink(String state) throws IOException, InterruptedException {
        if (new ProcessBuilder("ip", "link", "set", "near", state)
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("The link cannot be set " + state);
        }
    }
}
