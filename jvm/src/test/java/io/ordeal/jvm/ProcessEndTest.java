package io.ordeal.jvm;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ordeal.jvm.machine.ProgramSimulation;
import io.ordeal.jvm.machine.SimulatedProcess;
import io.ordeal.nemesis.cluster.Cluster;
import io.ordeal.nemesis.cluster.NodeMonitor.EndedProcess;
import io.ordeal.nemesis.cluster.VirtualTimeline;
import io.ordeal.nemesis.fault.DiskFault;
import io.ordeal.nemesis.fault.DiskLoss;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.FaultEvidence;
import io.ordeal.nemesis.fault.KillMode;
import io.ordeal.nemesis.fault.NodeEffect;
import io.ordeal.nemesis.fault.ResolvedFault;
import io.ordeal.nemesis.fault.Target;
import io.ordeal.nemesis.topology.NodeName;
import java.io.FileOutputStream;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.foreign.Linker;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** How processes end, and what that does to their files. */
class ProcessEndTest {

    @TestFactory
    Stream<DynamicTest> ends() throws Exception {
        return Conformance.simulated(Ends.class);
    }

    /** Defines a class with the method through which JNA finds each function. */
    private static final class Jna extends ClassLoader {

        void lookUp(String function) throws ReflectiveOperationException {
            ClassDesc name = ClassDesc.of("com.sun.jna.Native");
            MethodTypeDesc find = MethodTypeDesc.ofDescriptor("(JLjava/lang/String;)J");
            int flags = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC;
            byte[] bytes = ClassFile.of()
                    .build(
                            name,
                            type -> type.withMethodBody(
                                            "findSymbol",
                                            find,
                                            flags,
                                            code -> code.lconst_0().lreturn())
                                    .withMethodBody(
                                            "lookUp",
                                            find,
                                            flags,
                                            code -> code.lload(0)
                                                    .aload(2)
                                                    .invokestatic(name, "findSymbol", find)
                                                    .lreturn()));
            defineClass(null, bytes, 0, bytes.length)
                    .getMethod("lookUp", long.class, String.class)
                    .invoke(null, 0L, function);
        }
    }

    /** Does what its first argument says, in the folder of the second. */
    static final class Node {

        private Node() {}

        public static void main(String[] arguments) throws Exception {
            Path log = Path.of(arguments[1], "log");
            switch (arguments[0]) {
                case "exit" -> exitTwice();
                case "halt" -> Halting.touch();
                case "throw" -> throw new IllegalStateException("cannot open " + log);
                case "stuck" -> Runtime.getRuntime().addShutdownHook(new Thread(() -> System.exit(0)));
                case "append" -> Files.writeString(log, "x", APPEND);
                case "stray" -> Files.copy(Files.writeString(log, "x"), log.resolveSibling("../elsewhere"));
                case "lock" -> syncLocked(log);
                case "interrupt" -> syncInterrupted(log);
                case "print" -> System.out.printf("%s", new Slow());
                case "mark" -> mark(log.resolveSibling("running"));
                case "age" -> tellAges(log);
                case "native" -> Linker.nativeLinker().defaultLookup().findOrThrow("fsync");
                case "posix_fadvise", "mdb_txn_commit" -> new Jna().lookUp(arguments[0]);
                default -> {}
            }
            System.out.println("goes on");
            Thread.sleep(Duration.ofDays(1));
        }

        private static void exitTwice() {
            Thread main = Thread.currentThread();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                main.interrupt();
                Thread.ofPlatform().start(() -> System.exit(4));
                LockSupport.parkNanos(10_000_000);
                System.out.println("hook has ended");
            }));
            System.exit(3);
        }

        private static void mark(Path folder) throws Exception {
            System.out.println(folder.toFile().mkdir() ? "first" : "marked");
            folder.toFile().deleteOnExit();
            Files.writeString(folder.resolve("pid"), "1").toFile().deleteOnExit();
            try (FileChannel channel = FileChannel.open(folder)) {
                channel.force(true);
            }
        }

        /** Prints the age of a file in seconds: as it is found, and after each kind of change. */
        private static void tellAges(Path log) throws Exception {
            Path made = log.resolveSibling("made");
            tellAge(log);
            Thread.sleep(5000);
            tellAge(Files.writeString(log, "x", APPEND));
            Files.deleteIfExists(made);
            Files.createFile(made);
            Thread.sleep(2000);
            tellAge(made);
            tellAge(Files.write(made, new byte[0]));
            Files.delete(made);
            tellAge(Files.createLink(made, log));
        }

        private static void tellAge(Path file) {
            System.out.print((System.currentTimeMillis() - file.toFile().lastModified()) / 1000 + " ");
        }

        private static void syncLocked(Path log) throws Exception {
            try (FileChannel channel = FileChannel.open(log, CREATE, APPEND)) {
                Objects.requireNonNull(channel.tryLock());
                System.out.println("locked");
                while (true) {
                    channel.force(true);
                    Thread.sleep(1);
                }
            }
        }

        private static void syncInterrupted(Path log) throws Exception {
            Thread.sleep(10);
            try (var out = new FileOutputStream(log.toFile())) {
                Thread.currentThread().interrupt();
                out.getFD().sync();
                System.out.println("interrupted " + Thread.interrupted());
            }
        }

        /** A thread cannot leave its carrier in a static initializer. */
        private static final class Halting {
            static {
                Runtime.getRuntime().halt(5);
            }

            static void touch() {}
        }

        /** Waits while its thread holds the monitor of the output. */
        private static final class Slow {
            @Override
            public String toString() {
                LockSupport.park();
                return "slow";
            }
        }
    }

    static final class Ends {

        private static final NodeName N1 = new NodeName("n1");
        private static final Target NODE = Target.of(N1);

        private @Nullable ProgramFaults faults;

        private ProgramNodes start(String what) throws InterruptedException {
            Program program = Program.ofTest().main(Node.class, what, "$data").file("log", "given");
            ProgramNodes nodes = ProgramNodes.start(new TreeMap<>(Map.of(N1, program)));
            faults = new ProgramFaults(nodes);
            faults.setKills(KillMode.POWER_FAILURE);
            Thread.sleep(100);
            return nodes;
        }

        private NodeEffect inject(Fault fault) throws InterruptedException {
            NodeEffect effect =
                    Objects.requireNonNull(faults).inject(fault).nodes().get(N1);
            Thread.sleep(100);
            return Objects.requireNonNull(effect);
        }

        private static String output() {
            return ProgramSimulation.current().output("n1");
        }

        private static Path log() {
            return ProgramSimulation.current().disk().of("n1").resolve("log");
        }

        void exitNeverReturnsAndLetsHooksEnd() throws Exception {
            assertThat(start("exit").ended(N1)).contains(new EndedProcess(3, List.of("hook has ended"), true));
        }

        void haltNeverReturns() throws Exception {
            assertThat(start("halt").ended(N1)).contains(new EndedProcess(5, List.of(), true));
        }

        void exceptionInMainGivesStatusOne() throws Exception {
            EndedProcess ended = start("throw").ended(N1).orElseThrow();
            assertThat(ended.exitCode()).isEqualTo(1);
            assertThat(ended.output())
                    .startsWith("Exception in thread \"main\" java.lang.IllegalStateException: cannot open $data/log");
        }

        void startEndsProcessThatIsStuckInItsHook() throws Exception {
            start("stuck");
            inject(new Fault.Terminate(NODE));
            inject(new Fault.Start(NODE));
            assertThat(output()).isEqualTo("goes on\ngoes on\n");
        }

        void startOfAllNodesReachesProcessThatIsStillEnding() throws Exception {
            var timeline = new VirtualTimeline();
            Cluster cluster = start("stuck").attach(timeline);
            var done = new ArrayList<FaultEvidence>();
            for (Fault fault : List.of(new Fault.Terminate(NODE), new Fault.Start())) {
                done.clear();
                cluster.observe(view -> cluster.inject(
                        ResolvedFault.of(fault, view, new Random(1)).fault(), done::add));
                timeline.runUntil(() -> !done.isEmpty());
                Thread.sleep(100);
            }
            assertThat(output()).isEqualTo("goes on\ngoes on\n");
        }

        void terminateDeletesFilesMarkedForItButKillDoesNot() throws Exception {
            start("mark");
            inject(new Fault.Terminate(NODE));
            inject(new Fault.Start(NODE));
            inject(new Fault.Kill(NODE));
            inject(new Fault.Start(NODE));
            assertThat(output().lines()).containsExactly("first", "goes on", "first", "goes on", "marked", "goes on");
        }

        void filesHaveTimesOfSimulatedClock() throws Exception {
            start("age");
            Thread.sleep(8000);
            assertThat(output()).isEqualTo("0 0 2 0 2 goes on\n");
            for (int i = 0; i < 5; i++) {
                inject(new Fault.Kill(NODE));
                assertThat(log().toFile().lastModified()).isLessThanOrEqualTo(System.currentTimeMillis());
                inject(new Fault.Start(NODE));
                Thread.sleep(8000);
            }
        }

        void killReleasesLockOfFileThatIsBeingSynced() throws Exception {
            start("lock");
            inject(new Fault.FailDisks(NODE, new DiskFault.Slow(Duration.ofSeconds(5))));
            inject(new Fault.Kill(NODE));
            inject(new Fault.Start(NODE));
            assertThat(output()).isEqualTo("locked\nlocked\n");
        }

        void killDoesNotWaitForOutput() throws Exception {
            SimulatedProcess process = start("print").process(N1);
            inject(new Fault.Kill(NODE));
            assertThat(process.isOver()).isTrue();
        }

        void interruptedThreadCanSync() throws Exception {
            start("interrupt");
            assertThat(output()).isEqualTo("interrupted true\ngoes on\n");
        }

        void terminateLosesNothingButLeavesWritesUnsynced() throws Exception {
            int losses = 0;
            for (int i = 0; i < 10; i++) {
                start("append");
                assertThat(inject(new Fault.Terminate(NODE)).hasLostData()).isFalse();
                assertThat(log()).hasContent("givenx");
                NodeEffect kill = inject(new Fault.Kill(NODE));
                assertThat(log()).hasContent(kill.hasLostData() ? "given" : "givenx");
                if (kill.hasLostData()) {
                    losses++;
                    assertThat(kill.powerFailure().orElseThrow().losses())
                            .containsExactly(new DiskLoss.Length("$data/log", 6, 5));
                }
            }
            assertThat(losses).isGreaterThan(5);
        }

        void killLosesNothingIfNativeCodeCanSync() throws Exception {
            start("native");
            assertThat(inject(new Fault.Kill(NODE)).whyNoPowerFailure())
                    .contains("the native function fsync can sync files unseen");
        }

        void killLosesNothingIfJnaFindsUnknownFunction() throws Exception {
            start("mdb_txn_commit");
            assertThat(inject(new Fault.Kill(NODE)).whyNoPowerFailure())
                    .contains("the native function mdb_txn_commit can sync files unseen");
        }

        void harmlessFunctionOfJnaHidesNoSync() throws Exception {
            start("posix_fadvise");
            assertThat(inject(new Fault.Kill(NODE)).whyNoPowerFailure())
                    .contains("the program has written no file in $data");
        }

        void killSaysIfProgramWritesOutsideItsFolder() throws Exception {
            start("stray");
            assertThat(inject(new Fault.Kill(NODE)).powerFailure().orElseThrow().unseen())
                    .containsExactly("files outside $data");
        }

        void killSaysIfProgramHasNotUsedItsFolder() throws Exception {
            start("nothing");
            assertThat(inject(new Fault.Kill(NODE)).whyNoPowerFailure())
                    .contains("the program has written no file in $data");
        }
    }
}
