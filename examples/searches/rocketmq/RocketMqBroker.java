package searches;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.BrokerStartup;
import org.apache.rocketmq.client.consumer.PullResult;
import org.apache.rocketmq.client.consumer.PullStatus;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.config.BrokerRole;

/** A broker, and a client that sends to it and pulls from it while it is the master. All logs share two queues. */
public final class RocketMqBroker {

    /** Each broker has a topic with the name of its cluster. */
    private static final String TOPIC = "cluster";

    private final BrokerController broker;

    private RocketMqBroker(BrokerController broker) {
        this.broker = broker;
    }

    public static void main(String[] args) throws Exception {
        HttpFront.exitOnFailure();
        BrokerController broker = BrokerStartup.createBrokerController(new String[] {"-c", args[1]});
        HttpFront.serve(args[0], new RocketMqBroker(BrokerStartup.start(broker))::perform);
    }

    private String perform(String operation, List<String> arguments) throws Exception {
        if (broker.getMessageStoreConfig().getBrokerRole() == BrokerRole.SLAVE) {
            throw new HttpFront.Refusal(421, "not the master");
        }
        return switch (operation) {
            case "append" -> append(arguments.get(0), arguments.get(1));
            case "poll" -> poll(arguments.get(0), Long.parseLong(arguments.get(1)));
            default -> "master";
        };
    }

    private String append(String log, String element) throws Exception {
        MessageExt message = new MessageExt();
        message.setTopic(TOPIC);
        message.setQueueId(queue(log));
        message.setKeys(log);
        message.setWaitStoreMsgOK(true);
        message.setBody(element.getBytes(UTF_8));
        SendResult result = broker.getBrokerOuterAPI()
                .sendMessageToSpecificBroker(broker.getBrokerAddr(), "group", message, "producers", 3000);
        if (result.getSendStatus() != SendStatus.SEND_OK) {
            throw new IllegalStateException(result.getSendStatus().name());
        }
        return Long.toString(result.getQueueOffset());
    }

    private String poll(String log, long from) throws Exception {
        List<String> entries = new ArrayList<>();
        for (long offset = from; entries.isEmpty(); ) {
            var answer = broker.getBrokerOuterAPI()
                    .pullMessageFromSpecificBrokerAsync(
                            "group", broker.getBrokerAddr(), "consumers", TOPIC, queue(log), offset, 32, 3000)
                    .get();
            PullResult result = answer.getLeft();
            if (result == null) {
                throw new IllegalStateException(answer.getMiddle());
            }
            if (result.getPullStatus() != PullStatus.FOUND && result.getNextBeginOffset() <= offset) {
                break;
            }
            if (result.getPullStatus() == PullStatus.FOUND) {
                result.getMsgFoundList().stream()
                        .filter(message -> log.equals(message.getKeys()))
                        .forEach(message -> entries.add(
                                "[" + message.getQueueOffset() + "," + new String(message.getBody(), UTF_8) + "]"));
            }
            offset = result.getNextBeginOffset();
        }
        return entries.toString();
    }

    private static int queue(String log) {
        return Math.floorMod(log.hashCode(), 2);
    }
}
