package io.ordeal.docker.node;

import io.ordeal.docker.engine.Polling;
import io.ordeal.docker.engine.Shell;
import java.io.IOException;
import java.time.Duration;

/** The process of a node that has no known client port. It is ready once it listens on any TCP port. */
public final class ListeningProcess implements NodeProcess {

    /** The engine's name server is in the network of each container. */
    private static final String NAME_SERVER = "127.0.0.11:";

    /** Each look starts a process, so a caller that polls is slowed down. */
    private static final Duration POLL = Duration.ofMillis(100);

    private final NodeProcess process;
    private final Shell shell;
    private volatile boolean isSilent;

    /** @param shell in the network of the process */
    public ListeningProcess(NodeProcess process, Shell shell) {
        this.process = process;
        this.shell = shell;
    }

    /** Notes that the program opens no port. From now on it is ready whenever it runs. */
    public void expectNoPort() {
        isSilent = true;
    }

    @Override
    public boolean isReady() {
        if (!isSilent && shell.run("ss -Htln").lines().stream().allMatch(line -> line.contains(NAME_SERVER))) {
            Polling.pause(POLL);
            return false;
        }
        State state = state();
        return state.running() && !state.paused();
    }

    @Override
    public State state() {
        return process.state();
    }

    @Override
    public void start() {
        process.start();
    }

    @Override
    public void end(String signal) throws IOException {
        process.end(signal);
    }

    @Override
    public void pause() {
        process.pause();
    }

    @Override
    public void resume() {
        process.resume();
    }
}
