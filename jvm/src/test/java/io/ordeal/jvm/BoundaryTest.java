package io.ordeal.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.nio.sctp.SctpChannel;
import com.sun.tools.attach.VirtualMachine;
import io.ordeal.jvm.machine.ProgramSimulation;
import io.ordeal.nemesis.fault.Fault;
import io.ordeal.nemesis.fault.Target;
import io.ordeal.nemesis.topology.NodeName;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Linker;
import java.lang.reflect.Proxy;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.RemoteException;
import java.rmi.registry.LocateRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.prefs.Preferences;
import java.util.stream.Stream;
import javax.naming.NameNotFoundException;
import javax.naming.directory.InitialDirContext;
import javax.swing.text.LayoutQueue;
import jdk.jfr.FlightRecorder;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** What would leave the simulation is refused by name, or belongs to the process. */
class BoundaryTest {

    @TestFactory
    Stream<DynamicTest> attempts() throws Exception {
        return Conformance.simulated(Attempts.class);
    }

    /** Handles SIGTERM as its argument says, after it has probed for a command. */
    static final class Node {

        private Node() {}

        public static void main(String[] arguments) throws Exception {
            try {
                new ProcessBuilder("true").start();
            } catch (IOException e) {
                System.out.println("does without");
            }
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            var previous = new Object[1];
            previous[0] = signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance("TERM"),
                            Proxy.newProxyInstance(null, new Class<?>[] {handler}, (_, method, given) -> {
                                System.out.println("got " + given[0]);
                                return arguments[0].equals("ends") ? method.invoke(previous[0], given) : null;
                            }));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("hook")));
            Thread.sleep(Duration.ofDays(1));
        }
    }

    @SuppressWarnings("BanJNDI") // The lookups stay in the simulation.
    static final class Attempts {

        private static final NodeName N1 = new NodeName("n1");
        private static final NodeName N2 = new NodeName("n2");

        private static List<String> refusals() {
            return ProgramSimulation.current().boundary().refusals().sentences();
        }

        private static void isRefused(ThrowingCallable attempt, Class<?> thrown, String what) {
            assertThatThrownBy(attempt).isInstanceOf(thrown).hasStackTraceContaining(what);
            assertThat(refusals()).last().asString().startsWith(what).contains("tried by test");
        }

        void startsNoProcess() {
            isRefused(
                    () -> new ProcessBuilder("true").start(),
                    IOException.class,
                    "other processes cannot be simulated: true");
            assertThat(ProcessHandle.allProcesses()).isEmpty();
            isRefused(() -> VirtualMachine.attach("0"), Exception.class, "attaching to a JVM cannot be simulated");
        }

        void opensNoOtherKindOfSocket() {
            isRefused(
                    () -> SocketChannel.open(StandardProtocolFamily.UNIX),
                    UnsupportedOperationException.class,
                    "Unix domain sockets cannot be simulated");
            isRefused(SctpChannel::open, UnsupportedOperationException.class, "SCTP cannot be simulated");
            isRefused(
                    () -> Linker.nativeLinker().defaultLookup().find("socket"),
                    UnsatisfiedLinkError.class,
                    "native code cannot be simulated: socket");
        }

        void usesNoRmi() {
            isRefused(() -> LocateRegistry.createRegistry(0), RemoteException.class, "RMI cannot be simulated");
            assertThatThrownBy(() -> LocateRegistry.getRegistry("localhost").list())
                    .hasMessage("RMI cannot be simulated");
        }

        void asksTheSimulatedNameServer() throws Exception {
            start();
            var dns = new InitialDirContext();
            assertThat(dns.getAttributes("dns:/N2", new String[] {"A"}).get("A").get())
                    .isEqualTo("10.0.0.3");
            assertThat(dns.getAttributes("dns:/2.0.0.10.in-addr.arpa")
                            .get("PTR")
                            .get())
                    .isEqualTo("n1.");
            assertThat(dns.getAttributes("dns:/n1", new String[] {"AAAA"}).size())
                    .isZero();
            assertThatThrownBy(() -> dns.getAttributes("dns:/n3")).isInstanceOf(NameNotFoundException.class);
        }

        void readsTheNameFilesOfItsOwnHost() throws IOException {
            String hosts = "127.0.0.1 localhost\n10.0.0.1 test\n";
            assertThat(Files.readString(Path.of("/etc/hosts"))).isEqualTo(hosts);
            assertThat(new File("/etc/hosts").length()).isEqualTo(hosts.length());
            try (var name = new RandomAccessFile("/etc/hostname", "r");
                    var resolver = new FileInputStream("/etc/resolv.conf")) {
                assertThat(name.readLine()).isEqualTo("test");
                assertThat(resolver).hasContent("nameserver 127.0.0.11");
            }
        }

        void startsNoRealThread() throws Exception {
            isRefused(
                    FlightRecorder::getFlightRecorder,
                    IllegalStateException.class,
                    "the Flight Recorder cannot be simulated");
            isRefused(
                    Preferences::userRoot, UnsupportedOperationException.class, "java.util.prefs cannot be simulated");
            isRefused(
                    () -> new LayoutQueue().addTask(() -> {}),
                    UnsupportedOperationException.class,
                    "real threads cannot be simulated");
        }

        void hasNoInput() throws IOException {
            assertThat(System.in.read()).isEqualTo(-1);
            assertThat(new FileInputStream(FileDescriptor.in).read()).isEqualTo(-1);
            assertThat(System.inheritedChannel()).isNull();
            assertThat(refusals()).isEmpty();
        }

        private static ProgramNodes start() throws InterruptedException {
            ProgramNodes nodes = ProgramNodes.start(new TreeMap<>(Map.of(
                    N1,
                    Program.ofTest().main(Node.class, "ends"),
                    N2,
                    Program.ofTest().main(Node.class, "stays"))));
            Thread.sleep(100);
            return nodes;
        }

        void refusalThatIsSwallowedIsKept() throws InterruptedException {
            assertThat(start().output(N1))
                    .containsExactly("ordeal: WARNING: other processes cannot be simulated: true", "does without");
            assertThat(refusals())
                    .containsExactly("other processes cannot be simulated: true, tried by n1, n2 in "
                            + Node.class.getName() + ".main");
        }

        void terminateRunsTheHandlerOfEachProcess() throws InterruptedException {
            ProgramNodes nodes = start();
            var faults = new ProgramFaults(nodes);
            faults.inject(new Fault.Terminate(Target.of(N1)));
            faults.inject(new Fault.Terminate(Target.of(N2)));
            Thread.sleep(100);
            assertThat(nodes.output(N1)).endsWith("got SIGTERM", "hook");
            assertThat(nodes.ended(N1).orElseThrow().exitCode()).isEqualTo(143);
            assertThat(nodes.output(N2)).endsWith("does without", "got SIGTERM");
            assertThat(nodes.ended(N2)).isEmpty();

            faults.inject(new Fault.Start(Target.of(N2)));
            Thread.sleep(100);
            assertThat(nodes.output(N2)).endsWith("got SIGTERM", "does without");
        }
    }
}
