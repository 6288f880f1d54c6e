package bugs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A name server with the controller inside, and brokers of one group. Each is a process, and is named by its port. */
final class RocketMqCluster {

    static final String NAME_SERVER = "127.0.0.1:9876";
    static final String CONTROLLER = "127.0.0.1:9877";
    static final String GROUP = "group";

    /** Each broker has a topic with the name of its cluster. */
    static final String TOPIC = "cluster";

    private static final String CONTROLLER_SETTINGS = """
            enableControllerInNamesrv=true
            controllerDLegerGroup=controllers
            controllerDLegerPeers=n0-127.0.0.1:9877
            controllerDLegerSelfId=n0
            mappedFileSize=1048576
            scanNotActiveBrokerInterval=1000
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
            brokerIP1=127.0.0.1
            brokerIP2=127.0.0.1
            namesrvAddr=127.0.0.1:9876
            controllerAddr=127.0.0.1:9877
            mappedFileSizeCommitLog=8388608
            maxHashSlotNum=100
            maxIndexNum=4000
            timerWheelEnable=false
            controllerHeartBeatTimeoutMills=4000
            registerNameServerPeriod=10000
            """;

    private final Path work;
    private final Map<Integer, Process> processes = new HashMap<>();

    RocketMqCluster(Path work) {
        this.work = work;
    }

    void startController() throws IOException {
        start(9876, "org.apache.rocketmq.namesrv.NamesrvStartup", CONTROLLER_SETTINGS);
    }

    void startBroker(int port) throws IOException {
        String ports = "listenPort=" + port + "\nhaListenPort=" + (port + 1) + "\n";
        start(port, "org.apache.rocketmq.broker.BrokerStartup", BROKER_SETTINGS + ports);
    }

    private void start(int port, String main, String settings) throws IOException {
        Path home = Files.createDirectories(home(port));
        List<String> command =
                new ArrayList<>(List.of("java", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        for (String name : List.of("java.lang", "java.nio", "jdk.internal.ref", "sun.nio.ch")) {
            command.add("--add-opens=java.base/" + name + "=ALL-UNNAMED");
        }
        command.addAll(List.of("-Duser.home=" + home, "-Djava.io.tmpdir=" + home, "-Drocketmq.home.dir=" + home));
        command.addAll(List.of("-Dtls.server.mode=disabled", "-cp", System.getProperty("java.class.path"), main));
        command.addAll(List.of(
                "-c", Files.writeString(home.resolve("settings"), settings).toString()));
        processes.put(
                port,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(home.resolve("output").toFile())
                        .start());
    }

    Path home(int port) {
        return work.resolve(Integer.toString(port));
    }

    void signal(int port, String signal) throws IOException, InterruptedException {
        String command = "kill -" + signal + " " + processes.get(port).pid();
        if (new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
            throw new IOException(command + " has failed");
        }
    }
}
