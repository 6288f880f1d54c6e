package searches;

import java.io.IOException;
import java.util.List;
import org.infinispan.counter.EmbeddedCounterManagerFactory;
import org.infinispan.counter.api.CounterConfiguration;
import org.infinispan.counter.api.CounterManager;
import org.infinispan.counter.api.CounterType;
import org.infinispan.counter.api.SyncStrongCounter;
import org.infinispan.manager.DefaultCacheManager;

/** Strong counters of Infinispan. */
public final class InfinispanCounters {

    private static final CounterConfiguration STRONG =
            CounterConfiguration.builder(CounterType.UNBOUNDED_STRONG).build();

    private InfinispanCounters() {}

    /** @param arguments the name of the node, and its configuration file */
    public static void main(String[] arguments) throws IOException {
        HttpFront.exitOnFailure();
        var manager = new DefaultCacheManager(arguments[1]);
        Runtime.getRuntime().addShutdownHook(new Thread(manager::stop));
        CounterManager counters = EmbeddedCounterManagerFactory.asCounterManager(manager);
        var _ = counter(counters, "created");
        HttpFront.serve(
                arguments[0],
                (operation, words) -> operation.equals("leader")
                        ? Boolean.toString(manager.isCoordinator())
                        : Long.toString(perform(counters, operation, words)));
    }

    private static long perform(CounterManager counters, String operation, List<String> words)
            throws HttpFront.Refusal {
        if (operation.equals("create")) {
            return counter(counters, "created").incrementAndGet();
        }
        if (counter(counters, "created").getValue() == 0) {
            throw new HttpFront.Refusal(503, "this cluster has started again without its data");
        }
        return counter(counters, words.getFirst()).addAndGet(Long.parseLong(words.get(1)));
    }

    private static SyncStrongCounter counter(CounterManager counters, String name) {
        if (!counters.isDefined(name)) {
            var _ = counters.defineCounter(name, STRONG);
        }
        return counters.getStrongCounter(name).sync();
    }
}
