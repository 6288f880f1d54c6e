package bugs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.body.BrokerReplicasInfo.ReplicasInfo;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** Cuts off the master with its producer for a while, and then looks for the messages that were acknowledged. */
public final class RocketMqIsolatedMaster {

    private static final MessageQueue QUEUE = new MessageQueue(RocketMqSites.TOPIC, RocketMqSites.GROUP, 0);
    private static final int SENDERS = 8;
    private static final int PARTITION_SECONDS = 35;

    private final DefaultMQProducer producer = new DefaultMQProducer("producers");
    private final DefaultMQAdminExt admin = new DefaultMQAdminExt();
    private final AtomicInteger numbers = new AtomicInteger();
    private final Set<Integer> acknowledged = new ConcurrentSkipListSet<>();
    private final RocketMqSites sites;

    private RocketMqIsolatedMaster(Path work) {
        sites = new RocketMqSites(work);
    }

    /** @param arguments a folder */
    public static void main(String[] arguments) {
        try {
            var program = new RocketMqIsolatedMaster(Path.of(arguments[0]));
            program.start();
            program.partition();
            program.compare();
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(2);
        }
        System.exit(0);
    }

    private void start() throws Exception {
        sites.startController();
        sites.startBroker(RocketMqSites.NEAR);
        producer.setNamesrvAddr(RocketMqSites.NAME_SERVER);
        producer.setPollNameServerInterval(1000);
        producer.setSendMsgTimeout(10_000);
        producer.start();
        admin.setNamesrvAddr(RocketMqSites.NAME_SERVER);
        admin.start();
        await("the first master", () -> replicas().getMasterAddress().startsWith(RocketMqSites.NEAR));
        sites.startBroker(RocketMqSites.FAR);
        awaitService(RocketMqSites.NEAR);
    }

    private void partition() throws Exception {
        int before = numbers.get();
        sites.setLink("down");
        System.out.println("The link between the sites is down.");
        long start = System.nanoTime();
        List<Thread> senders = new ArrayList<>();
        for (int sender = 0; sender < SENDERS; sender++) {
            senders.add(Thread.ofPlatform().start(() -> {
                while (System.nanoTime() - start < PARTITION_SECONDS * 1e9) {
                    sendAndPause();
                }
            }));
        }
        for (Thread sender : senders) {
            sender.join();
        }
        List<Integer> alone =
                acknowledged.stream().filter(number -> number > before).toList();
        System.out.println("The master that is cut off has answered SEND_OK to: " + alone);
        sites.setLink("up");
        System.out.println("The link is up again.");
        awaitService(RocketMqSites.FAR);
    }

    private void compare() throws Exception {
        var consumer = new DefaultLitePullConsumer("consumers");
        consumer.setNamesrvAddr(RocketMqSites.NAME_SERVER);
        consumer.start();
        consumer.assign(List.of(QUEUE));
        consumer.seek(QUEUE, 0);
        Set<Integer> found = new TreeSet<>();
        await("the last message", () -> {
            consumer.poll(500).forEach(message -> found.add(Integer.valueOf(new String(message.getBody(), UTF_8))));
            return found.contains(numbers.get());
        });
        System.out.println("A consumer reads: " + found);
        System.out.println("Lost: "
                + acknowledged.stream()
                        .filter(number -> !found.contains(number))
                        .toList());
    }

    private void awaitService(String master) throws Exception {
        await("service by " + master, () -> {
            ReplicasInfo now = replicas();
            return now.getMasterAddress().startsWith(master)
                    && now.getInSyncReplicas().size() == 2
                    && send();
        });
        System.out.printf("The master is %s. Both brokers are in sync, and have message %d.%n", master, numbers.get());
    }

    private boolean send() throws Exception {
        int number = numbers.incrementAndGet();
        Message message =
                new Message(RocketMqSites.TOPIC, Integer.toString(number).getBytes(UTF_8));
        return producer.send(message, QUEUE).getSendStatus() == SendStatus.SEND_OK && acknowledged.add(number);
    }

    private void sendAndPause() {
        try {
            send();
        } catch (Exception e) {
            // The master refuses the message, so it is not acknowledged.
        }
        LockSupport.parkNanos(200_000_000);
    }

    private ReplicasInfo replicas() throws Exception {
        return admin.getInSyncStateData(RocketMqSites.CONTROLLER, List.of(RocketMqSites.GROUP))
                .getReplicasInfoTable()
                .get(RocketMqSites.GROUP);
    }

    /** An exception counts as false. */
    private static void await(String what, Callable<Boolean> condition) throws InterruptedException {
        Exception last = null;
        for (long start = System.nanoTime(); System.nanoTime() - start < 120e9; Thread.sleep(200)) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (Exception e) {
                last = e;
            }
        }
        throw new IllegalStateException("Waited in vain for " + what, last);
    }
}
