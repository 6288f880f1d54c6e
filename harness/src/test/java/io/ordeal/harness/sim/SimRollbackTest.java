package io.ordeal.harness.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.nemesis.fault.DiskFault;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.Target;
import io.ordeal.nemesis.topology.NodeName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimRollbackTest {

    /** A rollback gives up a node that another fault has restarted, so it must not keep a later start from that node. */
    @Test
    void nodeThatIsKilledTwiceDuringARollbackIsStarted() {
        var cluster = SimulatedCluster.start(3, 1);
        var client = new SynchronousClient(cluster);
        client.sleep(Duration.ofSeconds(3));
        Target n1 = Target.of(new NodeName("n1"));
        for (Fault fault : List.of(
                new Fault.FailDisks(n1, new DiskFault.Slow(Duration.ofMillis(1))),
                new Fault.FailDisks(n1, new DiskFault.Rollback()),
                new Fault.Kill(n1),
                new Fault.RepairDisks(),
                new Fault.Kill(n1),
                new Fault.Start(n1))) {
            cluster.inject(fault, _ -> {});
            client.sleep(Duration.ofMillis(50));
        }
        client.sleep(Duration.ofSeconds(5));
        assertThat(cluster.view().down()).isEmpty();
    }
}
