package searches;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.cluster.ddata.DurableStore;
import org.apache.pekko.cluster.ddata.DurableStore.DurableDataEnvelope;
import org.apache.pekko.cluster.ddata.GCounter;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** A durable store for distributed data, with one synced file for each key. It replaces LMDB, which is native code. */
public final class PekkoFiles extends AbstractActor {

    private final Path folder;
    private final SerializerWithStringManifest serializer;
    private final String manifest;

    public PekkoFiles(Config config) {
        folder = Path.of(config.getString("folder"));
        var sample = new DurableDataEnvelope(GCounter.create());
        serializer = (SerializerWithStringManifest)
                SerializationExtension.get(getContext().getSystem()).findSerializerFor(sample);
        manifest = serializer.manifest(sample);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(DurableStore.LoadAll$.class, _ -> load())
                .match(DurableStore.Store.class, this::store)
                .build();
    }

    private void load() throws IOException {
        try (var files = Files.newDirectoryStream(folder, "*.entry")) {
            for (Path file : files) {
                String key = file.getFileName().toString().replace(".entry", "");
                var entry = (DurableDataEnvelope) serializer.fromBinary(Files.readAllBytes(file), manifest);
                getSender()
                        .tell(
                                new DurableStore.LoadData(new scala.collection.immutable.Map.Map1<>(key, entry)),
                                getSelf());
            }
        }
        getSender().tell(DurableStore.LoadAllCompleted$.MODULE$, getSelf());
    }

    private void store(DurableStore.Store request) {
        boolean stored = write(request.key(), serializer.toBinary(request.data()));
        if (request.reply().isDefined()) {
            DurableStore.StoreReply reply = request.reply().get();
            reply.replyTo().tell(stored ? reply.successMsg() : reply.failureMsg(), getSelf());
        }
    }

    private boolean write(String key, byte[] bytes) {
        try {
            Path next = Files.write(folder.resolve("next"), bytes);
            sync(next);
            Files.move(next, folder.resolve(key + ".entry"), ATOMIC_MOVE);
            sync(folder);
            return true;
        } catch (IOException e) {
            getContext().getSystem().log().warning("Cannot store {}: {}", key, e);
            return false;
        }
    }

    private static void sync(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
