package io.ordeal.jvm.jdk;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The subjects for which the JDK is patched. Each has a file of its own, which declares a {@link Patch}. */
final class Subjects {

    private Subjects() {}

    /** Returns the patches in the order in which they are applied. A later one sees the code that an earlier one wrote. */
    static List<Patch> patches() {
        var all = new ArrayList<Consumer<Patch>>();
        all.add(AddressCachePatch::declare);
        all.add(ChannelPatch::declare);
        all.add(CleanerPatch::declare);
        all.add(Subjects::files);
        all.add(FolderPatch::declare);
        all.add(FigurePatch::declare);
        all.add(InterfacePatch::declare);
        all.add(OutsidePatch::declare);
        all.add(PathPatch::declare);
        all.add(RandomPatch::declare);
        all.add(EntropyPatch::declare);
        all.add(ReferencePatch::declare);
        all.add(ReflectionPatch::declare);
        all.add(SettingPatch::declare);
        all.add(SocketPatch::declare);
        all.add(SharedCodePatch::declare);
        all.add(SystemPatch::declare);
        all.add(ThreadPatch::declare);
        return all.stream().map(Subjects::declared).toList();
    }

    private static Patch declared(Consumer<Patch> subject) {
        var patch = new Patch();
        subject.accept(patch);
        return patch;
    }

    private static void files(Patch patch) {
        var files = new FileHooks();
        String names = "sync0 close0 open0 write writeBytes write0 writeBytes0 setLength0 createFileExclusively0"
                + " createDirectory0 delete0 rename0 force0 pwrite0 writev0 truncate0 map0 transferTo0 transferFrom0"
                + " openat0 mkdir0 link0 symlink0 unlink0 unlinkat0 rmdir0 renameat0 directCopy0 bufferedCopy0"
                + " sun/nio/ch/FileLockTable.add";
        for (String name :
                names.replace(" write ", " java/io/FileOutputStream.write ").split(" ", -1)) {
            patch.replaceCalls("*", name, FileHooks::concerns, files::replace);
        }
        FileHooks.STARTS.forEach(
                (type, starts) -> starts.forEach((method, start) -> patch.atStart(type, method, start)));
    }
}
