package io.dbfs.cluster.task;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs parts of one task on several threads, a few at a time, and returns their results in order. Used by one thread, which must not be
 * one of those that run the parts.
 */
public final class ParallelParts<T> implements AutoCloseable {
    /** Parts that run at once. Few, because each holds up to a chunk in memory, and a task may read some while it writes others. */
    public static final int PARTS_MAX = 2;

    private static final Logger LOG = LoggerFactory.getLogger(ParallelParts.class);

    private final Executor threads;
    private final Queue<FutureTask<T>> begun = new ArrayDeque<>();
    private volatile boolean closed;

    public ParallelParts(Executor threads) {
        this.threads = threads;
    }

    /** Whether {@link #next} has to be called before another part begins. */
    public boolean isFull() {
        return begun.size() >= PARTS_MAX;
    }

    /** Whether all results are taken. */
    public boolean isEmpty() {
        return begun.isEmpty();
    }

    /**
     * Begins a part. Its FsException is thrown by {@link #next}.
     *
     * @throws FsException EINTR if the threads have ended
     */
    public void begin(Supplier<T> part) {
        if (isFull()) {
            throw new IllegalStateException("parts: " + (begun.size() + 1) + " (expected: <= " + PARTS_MAX + ")");
        }
        FutureTask<T> task = new FutureTask<>(() -> {
            if (closed) {
                throw new FsException(Errno.EINTR, "the task has ended");
            }
            return part.get();
        });
        try {
            threads.execute(task);
        } catch (RejectedExecutionException e) {
            throw new FsException(Errno.EINTR, "background work was cancelled because the node is stopping", e);
        }
        begun.add(task);
    }

    /**
     * Waits for the oldest part and returns its result.
     *
     * @throws FsException that of the part; EINTR if the thread is interrupted, whose interrupt flag is set then
     */
    public T next() {
        try {
            return begun.remove().get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof FsException failure
                    ? failure
                    : new FsException(Errno.EIO, String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "background work was interrupted", e);
        }
    }

    /** Begins as many of the following parts as may run at once, then returns the result of the oldest, as {@link #next()}. */
    public T next(Iterator<? extends Supplier<T>> following) {
        while (following.hasNext() && !isFull()) {
            begin(following.next());
        }
        return next();
    }

    /** Waits for the parts that run, and skips those that have not begun. */
    @Override
    public void close() {
        closed = true;
        while (!begun.isEmpty()) {
            try {
                var _ = next();
            } catch (FsException failure) {
                LOG.debug("a part of a task that has ended failed: {}", failure.getMessage());
            }
        }
    }
}
