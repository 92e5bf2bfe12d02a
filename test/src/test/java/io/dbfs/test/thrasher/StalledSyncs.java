package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Makes the syncs of chunks hang in storage processes, as on a disk with a long queue, while their Raft logs still work. This widens
 * the time in which a chunk is written but not durable. Closing kills the processes, so that the syncs never happen.
 */
final class StalledSyncs implements AutoCloseable {
    private static final Duration TRACER_TIMEOUT = Duration.ofMinutes(1);

    private final List<ProcessHandle> processes;
    private final Process tracer;

    private StalledSyncs(List<ProcessHandle> processes, Process tracer) {
        this.processes = processes;
        this.tracer = tracer;
    }

    /** Runs a step while the syncs of these servers hang, and then kills the servers. */
    static void during(List<Site.Server> servers, Runnable step) {
        List<ProcessHandle> processes = servers.stream()
                .map(server -> ProcessHandle.of(server.process().pid()).orElseThrow())
                .toList();
        List<String> threads = syncThreads(processes);
        try (StalledSyncs stall = new StalledSyncs(processes, trace(threads))) {
            stall.awaitAttached(threads);
            step.run();
        }
    }

    private static List<String> syncThreads(List<ProcessHandle> processes) {
        String names = processes.stream()
                .map(process -> process.pid() + "/task/*/comm")
                .collect(Collectors.joining(" "));
        // Other threads may exit during the search.
        List<String> threads = Shell.run(
                        Path.of("/proc"), "{ grep -ls '^chunk-sync-' " + names + " || true; } | cut -d/ -f3")
                .lines()
                .toList();
        assertFalse(threads.isEmpty(), "no thread syncs chunks");
        return threads;
    }

    private static Process trace(List<String> threads) {
        try {
            return new ProcessBuilder(
                            "strace",
                            "-qq",
                            "-o",
                            "/dev/null",
                            "-e",
                            "trace=fdatasync",
                            "-e",
                            "inject=fdatasync:delay_enter=3600s",
                            "-p",
                            String.join(",", threads))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitAttached(List<String> threads) {
        Await.until("strace is attached", TRACER_TIMEOUT, () -> !tracer.isAlive() || isAttached(threads));
        assertTrue(tracer.isAlive(), () -> tracer.errorReader().lines().collect(Collectors.joining("\n")));
    }

    private boolean isAttached(List<String> threads) throws IOException {
        for (String thread : threads) {
            if (!Files.readAllLines(Path.of("/proc", thread, "status")).contains("TracerPid:\t" + tracer.pid())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        processes.forEach(ProcessHandle::destroyForcibly);
        // A killed process cannot exit while strace delays one of its threads.
        tracer.destroyForcibly();
        Await.until("strace has exited", TRACER_TIMEOUT, () -> !tracer.isAlive());
    }
}
