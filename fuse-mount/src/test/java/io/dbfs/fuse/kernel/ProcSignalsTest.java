package io.dbfs.fuse.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.fuse.kernel.Signals.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only a signal that the program cannot survive counts as fatal. */
final class ProcSignalsTest {
    private static final String RUNNING = "VmSize:\t4 kB";
    private static final String SIGQUIT_PENDING = "ShdPnd:\t0000000000000004";

    @TempDir
    Path proc;

    private State stateOf(int exitCode, String... status) throws IOException {
        Path thread = Files.createDirectories(proc.resolve("7"));
        Files.writeString(thread.resolve("status"), "Name:\ta) b\n" + String.join("\n", status) + "\n");
        Files.writeString(thread.resolve("stat"), "7 (a) b) D " + "0 ".repeat(48) + exitCode + "\n");
        return new ProcSignals(proc).fatalSignal(7);
    }

    @Test
    void aKillIsSeenInTheStatusOfAThread() throws IOException {
        assertEquals(State.PENDING, stateOf(0, RUNNING, "SigPnd:\t0000000000000100"));
        assertEquals(State.NONE, stateOf(0, RUNNING, "SigPnd:\t0000000000000002"));
        int self = (int) ProcessHandle.current().pid();
        assertEquals(State.NONE, new ProcSignals().fatalSignal(self));
    }

    @Test
    void aSignalThatDumpsCoreIsFatalUnlessItIsHandled() throws IOException {
        assertEquals(State.PENDING, stateOf(0, RUNNING, SIGQUIT_PENDING, "TracerPid:\t0"));
        assertEquals(State.NONE, stateOf(0, RUNNING, SIGQUIT_PENDING, "SigCgt:\t0000000000000004"));
        assertEquals(State.NONE, stateOf(0, RUNNING, SIGQUIT_PENDING, "SigBlk:\t0000000000000004"));
        assertEquals(State.NONE, stateOf(0, RUNNING, SIGQUIT_PENDING, "SigIgn:\t0000000000000004"));
        assertEquals(State.NONE, stateOf(0, RUNNING, SIGQUIT_PENDING, "TracerPid:\t9"));
    }

    @Test
    void aDeliveredSignalIsSeenInTheExitCode() throws IOException {
        assertEquals(State.DELIVERED, stateOf(2, "ShdPnd:\t0000000000000002"));
        assertEquals(State.NONE, stateOf(1 << 8), "exit(1)");
        assertEquals(State.NONE, stateOf(19, RUNNING), "stopped by a signal");
    }
}
