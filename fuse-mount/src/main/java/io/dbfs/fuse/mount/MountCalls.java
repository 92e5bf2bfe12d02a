package io.dbfs.fuse.mount;

import io.dbfs.common.concurrent.DaemonThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Gives a timeout to system calls on a mount, which wait indefinitely if its daemon is suspended or absent. */
public final class MountCalls {
    private MountCalls() {}

    /** Returns the result of the calls, or empty after the timeout. They then stay pending until the process exits. */
    public static <T> Optional<T> within(Duration timeout, Callable<T> calls) throws IOException {
        FutureTask<T> task = new FutureTask<>(calls);
        DaemonThreads.start("mount-call", task);
        try {
            return Optional.of(task.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
