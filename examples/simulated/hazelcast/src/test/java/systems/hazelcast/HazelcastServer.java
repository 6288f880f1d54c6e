package systems.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.IAtomicReference;
import java.io.IOException;
import java.util.Objects;
import systems.sets.SetStore;

/** A member of Hazelcast that keeps each set as text in an atomic reference of the CP subsystem. */
public record HazelcastServer(CPSubsystem subsystem) implements SetStore {

    public static void main(String[] arguments) throws IOException {
        Config config = new Config().setProperty("hazelcast.phone.home.enabled", "false");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).addMember("n1,n2,n3");
        config.getCPSubsystemConfig().setCPMemberCount(3);
        var server = new HazelcastServer(Hazelcast.newHazelcastInstance(config).getCPSubsystem());
        // Waits until the Raft group has a leader.
        server.read("none");
        server.serve();
    }

    @Override
    public void add(String set, String element) {
        IAtomicReference<String> reference = subsystem.getAtomicReference(set);
        while (true) {
            String before = reference.get();
            // Hazelcast retries after a change of leader, so a compare-and-set that returns false may have taken
            // effect.
            if (("," + before + ",").contains("," + element + ",")
                    || reference.compareAndSet(before, before == null ? element : before + "," + element)) {
                return;
            }
        }
    }

    @Override
    public String read(String set) {
        return Objects.requireNonNullElse(
                subsystem.<String>getAtomicReference(set).get(), "");
    }
}
