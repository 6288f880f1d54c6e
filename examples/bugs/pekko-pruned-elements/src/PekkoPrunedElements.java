package bugs;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.ORSetKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.pattern.Patterns;

/** One of three nodes adds elements to a set, and leaves. The leader goes on reading and adding. Nothing is ever removed. */
public final class PekkoPrunedElements {

    private static final Key<ORSet<String>> KEY = ORSetKey.create("set");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @SuppressWarnings("InlineFormatString") // The settings are too long for their method.
    private static final String SETTINGS = """
            pekko.loglevel = ERROR
            pekko.actor.provider = cluster
            pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
            pekko.cluster.jmx.enabled = off
            pekko.cluster.distributed-data { pruning-interval = 2s, max-pruning-dissemination = 10s }
            pekko.cluster.distributed-data.delta-crdt.enabled = %s
            """;

    private PekkoPrunedElements() {}

    /** @param arguments {@code control} to switch deltas off, or else an empty text */
    public static void main(String[] arguments) throws InterruptedException {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            Runtime.getRuntime().halt(2);
        });
        var config = ConfigFactory.load(ConfigFactory.parseString(SETTINGS.formatted(arguments[0].isEmpty())));
        ActorSystem a = ActorSystem.create("bug", config);
        ActorSystem b = ActorSystem.create("bug", config);
        ActorSystem c = ActorSystem.create("bug", config);
        List<ActorSystem> all = List.of(a, b, c);
        all.forEach(node -> Cluster.get(node).join(Cluster.get(a).selfAddress()));
        awaitReplicas(all, 3);
        for (int i = 0; i < 10; i++) {
            add(c, "kept-" + i);
        }
        System.out.println("C has added 10 elements with WriteAll, and leaves.");
        Cluster.get(c).leave(Cluster.get(c).selfAddress());
        awaitReplicas(List.of(a, b), 2);
        System.out.println("Before pruning: " + kept(a) + " of 10 are in the set.");
        ActorSystem leader =
                Cluster.get(a).selfAddress().equals(Cluster.get(a).state().getLeader()) ? a : b;
        long end = System.nanoTime() + Duration.ofSeconds(25).toNanos();
        for (int i = 0; System.nanoTime() - end < 0 && kept(leader) == 10; i++) {
            add(leader, "other-" + i);
            Thread.sleep(20);
        }
        Thread.sleep(6000);
        System.out.println("After pruning: " + kept(a) + " of 10 are in the set.");
        Runtime.getRuntime().halt(0);
    }

    private static void awaitReplicas(List<ActorSystem> nodes, int count) throws InterruptedException {
        for (ActorSystem node : nodes) {
            while (((Replicator.ReplicaCount) ask(node, Replicator.getReplicaCount())).n() != count) {
                Thread.sleep(100);
            }
        }
    }

    private static void add(ActorSystem node, String element) {
        var self = DistributedData.get(node).selfUniqueAddress();
        Object answer = ask(
                node,
                new Replicator.Update<ORSet<String>>(
                        KEY, ORSet.create(), new Replicator.WriteAll(TIMEOUT), set -> set.add(self, element)));
        if (!(answer instanceof Replicator.UpdateSuccess<?>)) {
            throw new IllegalStateException(answer.toString());
        }
    }

    private static long kept(ActorSystem node) {
        var answer = (Replicator.GetSuccess<?>) ask(node, new Replicator.Get<>(KEY, new Replicator.ReadAll(TIMEOUT)));
        return answer.get(KEY).getElements().stream()
                .filter(element -> element.startsWith("kept-"))
                .count();
    }

    private static Object ask(ActorSystem node, Object request) {
        return Patterns.ask(DistributedData.get(node).replicator(), request, TIMEOUT.multipliedBy(2))
                .toCompletableFuture()
                .join();
    }
}
