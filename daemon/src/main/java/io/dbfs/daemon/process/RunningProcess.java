package io.dbfs.daemon.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A process, which need not be a child of this one.
 *
 * @param started its start time, since the pid may be reused
 */
public record RunningProcess(long pid, Instant started) {
    private static final Duration END_POLL = Duration.ofMillis(100);

    public static RunningProcess of(ProcessHandle process) {
        return new RunningProcess(process.pid(), startOf(process));
    }

    /** Its handle, if it is still running. */
    public Optional<ProcessHandle> handle() {
        return ProcessHandle.of(pid).filter(process -> startOf(process).equals(started) && !isZombie(pid));
    }

    /** Waits for the process to exit. Returns false on timeout. */
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        for (long slices = timeout.dividedBy(END_POLL); slices > 0; slices--) {
            Optional<ProcessHandle> running = handle();
            if (running.isEmpty()) {
                return true;
            }
            try {
                running.get().onExit().get(END_POLL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                // It may be a zombie, which never disappears if its parent does not wait for it.
            } catch (ExecutionException e) {
                throw new IllegalStateException("waiting for process " + pid, e);
            }
        }
        return handle().isEmpty();
    }

    /**
     * Returns whether the process has exited but was not reaped. In many containers, process 1 never reaps its
     * children.
     */
    private static boolean isZombie(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"), StandardCharsets.ISO_8859_1);
            // The state follows the name, which may contain any characters.
            return stat.startsWith(") Z", stat.lastIndexOf(')'));
        } catch (IOException gone) {
            return false;
        }
    }

    private static Instant startOf(ProcessHandle process) {
        return process.info().startInstant().orElse(Instant.EPOCH);
    }
}
