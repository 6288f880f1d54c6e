package io.ordeal.jvm.oracle;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A folder under a {@link WatchService}. The events of each change are taken before the next one. */
final class WatchSubject implements Subject {

    private final Path folder;
    private final WatchService service;
    private final WatchKey key;
    private final Actor actor;
    private int marks;

    WatchSubject(Scene scene) throws IOException {
        folder = Files.createDirectories(scene.folder().resolve("watched"));
        service = folder.getFileSystem().newWatchService();
        key = folder.register(service, ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY);
        actor = scene.platformThread();
    }

    @Override
    public @Nullable Step draw(Dice dice) {
        String name = dice.pick("a", "b");
        Path path = folder.resolve(name);
        Path other = folder.resolve(name.equals("a") ? "b" : "a");
        return switch (dice.below(12)) {
            case 0, 1 -> change("createFile(" + name + ")", () -> Files.createFile(path));
            case 2 -> change("createDirectory(" + name + ")", () -> Files.createDirectory(path));
            case 3 -> change("delete(" + name + ")", () -> Files.delete(path));
            case 4 -> change("append to " + name, () -> Files.writeString(path, "x", APPEND));
            case 5 -> change("move " + name, () -> Files.move(path, other));
            case 6 -> Step.of("poll(1 ms)", () -> service.poll(1, TimeUnit.MILLISECONDS));
            case 7 -> Step.of("take()", service::take).interrupted();
            case 8 -> Step.of("key.isValid(), reset()", () -> List.of(key.isValid(), key.reset()));
            case 9 ->
                Files.isDirectory(path)
                        ? null
                        : Step.of("register(" + name + ")", () -> path.register(service, ENTRY_CREATE));
            case 10 -> dice.oneIn(8) ? Step.doing("key.cancel()", key::cancel) : null;
            default -> dice.oneIn(8) ? closeDuringTake() : null;
        };
    }

    /** The event of a further file shows that all others have come. */
    private Step change(String text, Step.Action action) {
        return Step.of(text, () -> {
            action.perform();
            SortedSet<String> events = new TreeSet<>();
            String mark = "ENTRY_CREATE mark" + ++marks;
            Files.createFile(folder.resolve("mark" + marks));
            while (key.isValid() && !events.contains(mark)) {
                WatchKey taken = Objects.requireNonNull(service.poll(Actor.PATIENCE.toSeconds(), TimeUnit.SECONDS));
                for (WatchEvent<?> event : taken.pollEvents()) {
                    events.add(event.kind() + " " + event.context());
                }
                taken.reset();
            }
            events.remove(mark);
            return events;
        });
    }

    private Step closeDuringTake() {
        return Step.of("close() during take()", () -> {
            String first = actor.begin(Step.of("take()", service::take)).perform();
            service.close();
            return actor.isBusy() ? actor.result() : first;
        });
    }

    @Override
    public void close() throws IOException {
        service.close();
    }
}
