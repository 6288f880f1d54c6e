package systems.jgroups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;
import systems.sets.SetStore;

/** A node of jgroups-raft. Reads go through the log too: the command {@code SET/ELEMENT} adds, and {@code SET/} reads. */
public record JgroupsServer(RaftHandle raft) implements SetStore {

    public static void main(String[] arguments) throws Exception {
        new JgroupsServer(join()).serve();
    }

    /** The others refuse a node that comes back before they have noticed its end. It then tries again. */
    private static RaftHandle join() throws Exception {
        while (true) {
            JChannel channel = new JChannel("stack.xml").name(System.getProperty("raft_id"));
            var raft = new RaftHandle(channel, new Elements());
            try {
                channel.connect("sets");
                return raft;
            } catch (SecurityException refusal) {
                System.out.println(refusal.getMessage());
                channel.close();
                Thread.sleep(500);
            }
        }
    }

    @Override
    public void add(String set, String element) throws Exception {
        commit(set + "/" + element);
    }

    @Override
    public String read(String set) throws Exception {
        return commit(set + "/");
    }

    private String commit(String command) throws Exception {
        byte[] bytes = command.getBytes(UTF_8);
        byte[] result = raft.set(bytes, 0, bytes.length, 1, SECONDS);
        return result == null ? "" : new String(result, UTF_8);
    }

    private static final class Elements implements StateMachine {

        private final SortedSet<String> added = new TreeSet<>();

        @Override
        public byte[] apply(byte[] data, int offset, int length, boolean answer) {
            String command = new String(data, offset, length, UTF_8);
            if (!command.endsWith("/")) {
                added.add(command);
                return null;
            }
            return added.tailSet(command).stream()
                    .takeWhile(entry -> entry.startsWith(command))
                    .map(entry -> entry.substring(command.length()))
                    .collect(Collectors.joining(","))
                    .getBytes(UTF_8);
        }

        @Override
        public void readContentFrom(DataInput in) throws IOException {
            added.clear();
            for (int left = in.readInt(); left > 0; left--) {
                added.add(in.readUTF());
            }
        }

        @Override
        public void writeContentTo(DataOutput out) throws IOException {
            out.writeInt(added.size());
            for (String entry : added) {
                out.writeUTF(entry);
            }
        }
    }
}
