package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.FileCalls;
import io.ordeal.jvm.hook.HostFiles;
import io.ordeal.jvm.hook.Machine;
import io.ordeal.jvm.hook.Outside;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.IdentityHashMap;
import java.util.concurrent.Callable;

/** Keeps the programs of one simulation inside it. It refuses what cannot be simulated, and stands in for the signals and the name files of the machine. */
public final class Boundary implements Outside.Guard {

    private final ProgramSimulation simulation;
    private final Refusals refusals = new Refusals();
    private final IdentityHashMap<SimulatedProcess, ProcessSignals> signals = new IdentityHashMap<>();

    Boundary(ProgramSimulation simulation) {
        this.simulation = simulation;
    }

    /** Takes effect for all threads of programs. */
    void install() {
        Outside.install(this);
    }

    public Refusals refusals() {
        return refusals;
    }

    @Override
    public String refuse(String what, String detail) {
        return refusals.add(simulation.running(), what, detail);
    }

    @Override
    public Object handle(Object signal, Object handler) {
        return signals(simulation.running()).handle(signal, handler);
    }

    @Override
    public void raise(Object signal) {
        signals(simulation.running()).raise(signal);
    }

    @Override
    public String hostFile(String name) {
        String host = simulation.running().host();
        Path file = simulation.disk().of(host).resolveSibling(host + ".etc").resolve(name);
        String address = simulation.network().address(host).getHostAddress();
        String text = switch (name) {
            case "hosts" -> "127.0.0.1 localhost\n" + address + " " + host + "\n";
            case "hostname" -> host + "\n";
            default -> "nameserver " + HostFiles.NAME_SERVER + "\n";
        };
        try {
            Callable<String> create = () -> create(file, text);
            return Machine.simulatesFiles() ? FileCalls.unseen(create) : create.call();
        } catch (Exception e) {
            throw new IllegalStateException("cannot write " + file, e);
        }
    }

    private static String create(Path file, String text) throws IOException {
        if (Files.notExists(file)) {
            Files.createDirectories(file.getParent());
            Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(ProcessClock.trueMillis(0)));
        }
        return file.toString();
    }

    /** Sends SIGTERM to a process, if its program has set a handler for it. Returns whether it has. */
    public boolean terminate(SimulatedProcess process) {
        return signals(process).deliver("TERM");
    }

    private ProcessSignals signals(SimulatedProcess process) {
        signals.keySet().removeIf(SimulatedProcess::isOver);
        return signals.computeIfAbsent(process, _ -> new ProcessSignals(simulation, process));
    }
}
