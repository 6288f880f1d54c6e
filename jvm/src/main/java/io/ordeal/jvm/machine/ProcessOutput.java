package io.ordeal.jvm.machine;

import io.ordeal.jvm.hook.Machine;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;

/** What the JDK itself prints, such as stack traces and its logs, goes to where the process prints whose thread runs. */
final class ProcessOutput extends OutputStream {

    private static boolean installed;

    /** The standard output of this JVM. */
    private final PrintStream real;

    private ProcessOutput(PrintStream real) {
        this.real = real;
    }

    static void install() {
        if (!installed) {
            installed = true;
            System.setOut(new PrintStream(new ProcessOutput(System.out), true));
            System.setErr(new PrintStream(new ProcessOutput(System.err), true));
        }
    }

    private PrintStream target() {
        return Machine.isSimulated() ? ProgramSimulation.current().running().output() : real;
    }

    @Override
    public void write(int single) {
        target().write(single);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        target().write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
        target().flush();
    }
}
