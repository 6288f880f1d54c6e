package io.ordeal.jvm.oracle;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.CopyOption;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Files, folders and links by their names, through {@link Files} and {@link File}. */
final class NameSubject implements Subject {

    private static final List<String> NAMES =
            List.of("a", "a", "b", "b", "c", "d", "d/a", "d/b", "d/../a", "b/c", "d/.");
    private static final long HOUR = 3_600_000;

    private final Path folder;

    NameSubject(Scene scene) throws IOException {
        folder = Files.createDirectories(scene.folder());
        Files.writeString(folder.resolve("a"), "first");
        Files.createDirectory(folder.resolve("d"));
    }

    @Override
    public Step draw(Dice dice) {
        String name = dice.among(NAMES);
        Step step = switch (dice.below(8)) {
            case 0, 1 -> change(dice, name);
            case 2 -> changeThroughFile(dice, name);
            case 3, 4 -> changeTwo(dice, name, dice.among(NAMES));
            case 5 -> ask(dice, name);
            case 6 -> times(dice, name);
            default -> Step.of("the whole tree", this::tree);
        };
        return dice.oneIn(12) ? step.interrupted() : step;
    }

    private Step change(Dice dice, String name) {
        Path path = folder.resolve(name);
        String text = "text" + dice.below(100);
        return switch (dice.below(7)) {
            case 0 -> Step.doing("createFile(" + name + ")", () -> Files.createFile(path));
            case 1 -> Step.doing("createDirectory(" + name + ")", () -> Files.createDirectory(path));
            case 2 -> Step.doing("createDirectories(" + name + ")", () -> Files.createDirectories(path));
            case 3 -> Step.doing("delete(" + name + ")", () -> Files.delete(path));
            case 4 -> Step.of("deleteIfExists(" + name + ")", () -> Files.deleteIfExists(path));
            case 5 ->
                Step.doing(
                        "writeString(" + name + ", " + text + ", APPEND)", () -> Files.writeString(path, text, APPEND));
            default -> Step.doing("writeString(" + name + ", " + text + ")", () -> Files.writeString(path, text));
        };
    }

    private Step changeThroughFile(Dice dice, String name) {
        File file = folder.resolve(name).toFile();
        String other = dice.among(NAMES);
        return switch (dice.below(5)) {
            case 0 -> Step.of(name + ".createNewFile()", file::createNewFile);
            case 1 -> Step.of(name + ".mkdirs()", file::mkdirs);
            case 2 -> Step.of(name + ".delete()", file::delete);
            case 3 ->
                Step.of(
                        name + ".renameTo(" + other + ")",
                        () -> file.renameTo(folder.resolve(other).toFile()));
            default ->
                Step.of(
                        "createTempFile(in " + name + ").delete()",
                        () -> File.createTempFile("new", null, file).delete());
        };
    }

    /** A symbolic link only names a neighbour, so no path leads out of the folder. */
    private Step changeTwo(Dice dice, String first, String second) {
        Path from = folder.resolve(first);
        Path to = folder.resolve(second);
        CopyOption[] options = dice.<List<CopyOption>>among(List.of(
                        List.of(),
                        List.of(REPLACE_EXISTING),
                        List.of(ATOMIC_MOVE),
                        List.of(REPLACE_EXISTING, COPY_ATTRIBUTES),
                        List.of(REPLACE_EXISTING, NOFOLLOW_LINKS)))
                .toArray(CopyOption[]::new);
        String both = "(" + first + ", " + second;
        String target = dice.pick("a", "b", "c", "d");
        return switch (dice.below(7)) {
            case 0, 1 -> Step.doing("move" + both + ", " + List.of(options) + ")", () -> Files.move(from, to, options));
            case 2, 3 -> Step.doing("copy" + both + ", " + List.of(options) + ")", () -> Files.copy(from, to, options));
            case 4 -> Step.doing("createLink" + both + ")", () -> Files.createLink(from, to));
            case 5 ->
                Step.doing(
                        "createSymbolicLink(" + first + ", " + target + ")",
                        () -> Files.createSymbolicLink(from, Path.of(target)));
            default -> Step.of("isSameFile" + both + ")", () -> Files.isSameFile(from, to));
        };
    }

    private Step ask(Dice dice, String name) {
        Path path = folder.resolve(name);
        return switch (dice.below(8)) {
            case 0 ->
                Step.of(
                        "readString(" + name + ")",
                        () -> FileSubject.show(Files.readString(path).getBytes(StandardCharsets.UTF_8)));
            case 1 ->
                Step.of("toRealPath(" + name + ")", () -> folder.toRealPath().relativize(path.toRealPath()));
            case 2 -> Step.of("readSymbolicLink(" + name + ")", () -> Files.readSymbolicLink(path));
            case 3 ->
                Step.of(
                        "links of the file " + name,
                        () -> Files.isRegularFile(path) ? Files.getAttribute(path, "unix:nlink") : null);
            case 4 ->
                Step.of(
                        name + ".getCanonicalPath()",
                        () -> folder.toRealPath()
                                .relativize(Path.of(path.toFile().getCanonicalPath())));
            case 5 ->
                Step.of(
                        "toRealPath(" + name + ", NOFOLLOW_LINKS)",
                        () -> folder.relativize(path.toRealPath(NOFOLLOW_LINKS)));
            case 6 ->
                Step.of("the file store of " + name, () -> {
                    FileStore store = Files.getFileStore(path);
                    return List.of(store.getUsableSpace() > 0, store.type().equals("proc"), store.isReadOnly());
                });
            default ->
                Step.doing("sync(" + name + ")", () -> {
                    try (FileChannel channel = FileChannel.open(path)) {
                        channel.force(true);
                    }
                });
        };
    }

    /** A time is only compared with the clock of the program. */
    private Step times(Dice dice, String name) {
        Path path = dice.oneIn(4) ? folder : folder.resolve(name);
        String shown = path.equals(folder) ? "." : name;
        return switch (dice.below(3)) {
            case 0 -> Step.of("age of " + shown, () -> age(Files.getLastModifiedTime(path)));
            case 1 ->
                Step.of(
                        "creationTime of " + shown + " is not in the future",
                        () -> age(Files.readAttributes(path, BasicFileAttributes.class)
                                        .creationTime())
                                >= 0);
            default ->
                Step.doing(
                        "setLastModifiedTime(" + shown + ", 5 h ago)",
                        () -> Files.setLastModifiedTime(
                                path, FileTime.fromMillis(System.currentTimeMillis() - 5 * HOUR)));
        };
    }

    private static long age(FileTime time) {
        return Math.round((System.currentTimeMillis() - time.toMillis()) / (double) HOUR);
    }

    private SortedMap<String, String> tree() throws IOException {
        var all = new TreeMap<String, String>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.toList()) {
                String content = Files.isRegularFile(path) ? FileSubject.show(Files.readAllBytes(path)) : "/";
                all.put(
                        folder.relativize(path).toString(),
                        Files.isSymbolicLink(path) ? "link to " + Files.readSymbolicLink(path) : content);
            }
        }
        return all;
    }

    @Override
    public void close() {}
}
