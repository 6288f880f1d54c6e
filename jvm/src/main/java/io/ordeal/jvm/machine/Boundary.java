package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.Outside;
import java.util.IdentityHashMap;

/** Keeps the programs of one simulation inside it. It refuses what cannot be simulated, and gives each process signals of its own. */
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

    /** Sends SIGTERM to a process, if its program has set a handler for it. Returns whether it has. */
    public boolean terminate(SimulatedProcess process) {
        return signals(process).deliver("TERM");
    }

    private ProcessSignals signals(SimulatedProcess process) {
        signals.keySet().removeIf(SimulatedProcess::isOver);
        return signals.computeIfAbsent(process, _ -> new ProcessSignals(simulation, process));
    }
}
