package io.ordeal.jvm.jdk;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Makes classes for {@code --patch-module} out of those of the JDK that runs. It applies the patches of all {@link Subjects} and the {@link ClassRewriter}, and
 * adds the package {@code io.ordeal.jvm.hook} to {@code java.base}.
 */
final class JdkPatcher {

    static final String BASE = "java.base";

    /** The modules whose classes run code of programs, read clocks, or wait. In others, only the classes that a patch names are changed. */
    static final List<String> MODULES = List.of(
            BASE,
            "java.net.http",
            "jdk.httpserver",
            "java.management",
            "java.naming",
            "java.rmi",
            "java.security.sasl",
            "java.security.jgss",
            "jdk.naming.dns");

    private static final ClassDesc VIRTUAL_THREAD = ClassDesc.of("java.lang.VirtualThread");
    private static final String THREAD_PARENT = OwnClasses.HOOKS + "VirtualThreadParent";
    private static final String SUFFIX = ".class";

    /** The classes of {@code java.base} that make threads for code of programs. Its other threads stay what they are. */
    private static final Set<String> THREADS = Set.of(
            "java/util/TimerThread",
            "sun/security/ssl/TransportContext",
            "java/util/concurrent/Executors$DefaultThreadFactory",
            "java/util/concurrent/ForkJoinWorkerThread",
            "java/util/concurrent/DelayScheduler",
            "java/lang/ThreadBuilders$PlatformThreadBuilder",
            "java/lang/ThreadBuilders$PlatformThreadFactory");

    /** Classes that read the clock only to measure how long loading classes takes. */
    private static final Set<String> REAL_CLOCKS = Set.of(
            "java/lang/System",
            "java/lang/Runtime",
            "java/lang/ClassLoader",
            "java/net/URLClassLoader",
            "java/util/zip/ZipFile",
            "jdk/internal/perf/PerfCounter");

    private final ClassFile classFile = ClassFile.of();
    private final ClassRewriter calls = ClassRewriter.ofJdk(false);
    private final ClassRewriter callsAndThreads = ClassRewriter.ofJdk(true);
    private final List<Patch> patches;
    private final Path folder;

    /** The classes that the patches name. */
    private final Set<String> named;

    /** The names of the members whose uses are replaced. */
    private final Set<String> names;

    private final AddedUses uses = new AddedUses();
    private final Set<String> missing = new TreeSet<>();

    private JdkPatcher(List<Patch> patches, Path folder) {
        this.patches = patches;
        this.folder = folder;
        this.named = patches.stream().flatMap(Patch::classes).collect(toSet());
        this.names = patches.stream().flatMap(patch -> patch.names().stream()).collect(toSet());
        THREADS.forEach(name -> missing.add("new thread in " + name));
        ClassRewriter.NAMES.forEach(name -> missing.add("use of " + name));
    }

    /**
     * Writes a folder for each module that is patched.
     *
     * @throws IllegalStateException if this JDK lacks something that is to be patched
     */
    static void write(List<Patch> patches, Path folder) throws IOException {
        var patcher = new JdkPatcher(patches, folder);
        for (ModuleReference module : ModuleFinder.ofSystem().findAll()) {
            patcher.patch(module);
        }
        patcher.writeHooks();
        patcher.missing.addAll(patcher.uses.missing());
        patches.forEach(patch -> patcher.missing.addAll(patch.missing()));
        if (!patcher.missing.isEmpty()) {
            throw refusal(patcher.missing);
        }
    }

    static IllegalStateException refusal(Collection<String> missing) {
        return new IllegalStateException("programs can only be simulated on JDK 25 for Linux; Java %s for %s has no %s"
                .formatted(
                        Runtime.version(),
                        System.getProperty("os.name"),
                        String.join(", no ", missing).replace('/', '.')));
    }

    private void patch(ModuleReference reference) throws IOException {
        String module = reference.descriptor().name();
        try (ModuleReader reader = reference.open()) {
            for (String name : candidates(reference, reader)) {
                Optional<InputStream> found = reader.open(name + SUFFIX);
                if (found.isPresent()) {
                    byte[] original = found.get().readAllBytes();
                    byte[] patched = patch(module, name, original);
                    if (!Arrays.equals(patched, original)) {
                        uses.add(patched, original);
                        write(module, name, patched);
                    }
                }
            }
        }
    }

    /** Returns the classes of a module that may have to be patched. */
    private List<String> candidates(ModuleReference module, ModuleReader reader) throws IOException {
        Set<String> packages = module.descriptor().packages();
        Predicate<String> isHere = name ->
                packages.contains(name.substring(0, name.lastIndexOf('/')).replace('/', '.'));
        List<String> prefixes = MODULES.contains(module.descriptor().name())
                ? List.of("")
                : patches.stream()
                        .flatMap(Patch::prefixes)
                        .filter(isHere)
                        .distinct()
                        .toList();
        if (prefixes.isEmpty()) {
            return named.stream().filter(isHere).toList();
        }
        return reader.list()
                .filter(file -> file.endsWith(SUFFIX) && file.contains("/"))
                .map(file -> file.substring(0, file.length() - SUFFIX.length()))
                .filter(name -> named.contains(name) || prefixes.stream().anyMatch(name::startsWith))
                .toList();
    }

    /** Returns the patched class; the same array if there is nothing to patch. Only the constant pool is read to find that out. */
    private byte[] patch(String module, String name, byte[] original) {
        boolean threads = THREADS.contains(name) || !module.equals(BASE);
        ClassRewriter rewriter = threads ? callsAndThreads : calls;
        var members = new ArrayList<MemberRefEntry>();
        boolean rewritten = false;
        for (PoolEntry entry : classFile.parse(original).constantPool()) {
            if (entry instanceof MemberRefEntry member) {
                if (rewriter.mayReplace(member)) {
                    rewritten = true;
                    missing.remove("use of " + member.name());
                }
                if (names.contains(member.name().stringValue())) {
                    members.add(member);
                }
            }
        }
        byte[] bytes = original;
        if (!members.isEmpty() || named.contains(name)) {
            for (Patch patch : patches) {
                bytes = patch.apply(classFile, name, bytes, members);
            }
        }
        if (!rewritten || !MODULES.contains(module) || REAL_CLOCKS.contains(name)) {
            return bytes;
        }
        missing.remove("new thread in " + name);
        return rewriter.rewrite(bytes);
    }

    private void write(String module, String name, byte[] bytes) throws IOException {
        Path file = folder.resolve(module).resolve(name + SUFFIX);
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }

    private void writeHooks() throws IOException {
        for (var hook : OwnClasses.in(OwnClasses.HOOKS).entrySet()) {
            ClassModel model = classFile.parse(hook.getValue());
            boolean isThread = model.superclass().orElseThrow().name().equalsString(THREAD_PARENT);
            byte[] bytes = isThread ? extendVirtualThread(model) : seeVirtualThreads(model);
            uses.add(bytes, null);
            write(BASE, hook.getKey(), bytes);
        }
    }

    /** Like the JDK's own classes, hooks see every thread of a program as virtual, whatever {@link Thread#isVirtual} tells programs. */
    private byte[] seeVirtualThreads(ClassModel model) {
        return classFile.transformClass(model, ClassTransform.transformingMethodBodies((code, element) -> {
            if (element instanceof InvokeInstruction call
                    && call.owner().asInternalName().equals("java/lang/Thread")
                    && call.name().equalsString("isVirtual")) {
                code.instanceOf(VIRTUAL_THREAD);
            } else {
                code.with(element);
            }
        }));
    }

    private byte[] extendVirtualThread(ClassModel model) {
        return classFile.transformClass(
                model,
                ClassTransform.transformingMethodBodies((code, element) -> {
                            if (element instanceof InvokeInstruction call
                                    && call.owner().asInternalName().equals(THREAD_PARENT)) {
                                code.invokespecial(VIRTUAL_THREAD, call.name().stringValue(), call.typeSymbol());
                            } else {
                                code.with(element);
                            }
                        })
                        .andThen(ClassRewriter.superclass(VIRTUAL_THREAD)));
    }
}
