package io.dbfs.client.write;

import io.dbfs.client.file.FileState;
import io.dbfs.client.upload.ChunkBuffer;
import io.dbfs.common.FsException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Background commits of all files with uncommitted data. Thread-safe. */
public final class Flusher {
    private static final Logger LOG = LoggerFactory.getLogger(Flusher.class);
    private static final Duration SWEEP_PERIOD = Duration.ofMillis(200);

    private final ExecutorService workers;
    private final ScheduledExecutorService timer;
    private final LongSupplier nanoTime;
    private final long commitDelayNanos;
    private final Set<FileWriter> dirty = ConcurrentHashMap.newKeySet();
    /** Writers with a queued or running task. At most one per file, which bounds the workers' queue. */
    private final Set<FileWriter> scheduled = ConcurrentHashMap.newKeySet();

    private final DemandTimer sweeps;

    /** {@code workers} run commits, which block; tasks on {@code timer} do not. The caller shuts both down. */
    public Flusher(
            ExecutorService workers, ScheduledExecutorService timer, LongSupplier nanoTime, Duration commitDelay) {
        this.workers = workers;
        this.timer = timer;
        this.nanoTime = nanoTime;
        this.commitDelayNanos = commitDelay.toNanos();
        this.sweeps = new DemandTimer(timer, SWEEP_PERIOD, this::sweep, () -> !dirty.isEmpty());
    }

    /** Registers a file with uncommitted data. */
    void dirty(FileWriter writer) {
        dirty.add(writer);
        sweeps.start();
    }

    /** Schedules commits of this file's closed batches. */
    void commitSoon(FileWriter writer) {
        schedule(writer, writer::commitClosed);
    }

    /** Schedules commits of all files, because buffer memory is short. */
    void commitAll() {
        dirty.forEach(writer -> schedule(writer, writer::commitInBackground));
    }

    /** Schedules the release of a stored buffer's memory. */
    void release(FileState file, ChunkBuffer buffer) {
        try {
            timer.execute(() -> file.commits().release(List.of(buffer)));
        } catch (RejectedExecutionException e) {
            LOG.debug("mount is closing: buffer is released by its commit");
        }
    }

    /** Commits files whose data is older than the commit delay. */
    public void sweep() {
        long now = nanoTime.getAsLong();
        for (FileWriter writer : List.copyOf(dirty)) {
            OptionalLong since = writer.dirtySinceNanos();
            if (since.isEmpty()) {
                forget(writer);
            } else if (now - since.getAsLong() >= commitDelayNanos) {
                schedule(writer, writer::commitInBackground);
            }
        }
    }

    private void forget(FileWriter writer) {
        dirty.remove(writer);
        if (writer.dirtySinceNanos().isPresent()) {
            // Written between the check and the removal.
            dirty.add(writer);
        }
    }

    private void schedule(FileWriter writer, Runnable commit) {
        if (!scheduled.add(writer)) {
            return;
        }
        try {
            workers.execute(() -> {
                scheduled.remove(writer);
                try {
                    commit.run();
                } catch (FsException e) {
                    LOG.warn("background commit of {} failed: {}", writer.inode(), e.getMessage());
                }
            });
        } catch (RejectedExecutionException e) {
            scheduled.remove(writer);
        }
    }

    /** Commits everything on the calling thread, within {@code timeout}. Called when the mount closes. */
    public void flushAll(Duration timeout) {
        long deadline = nanoTime.getAsLong() + timeout.toNanos();
        for (FileWriter writer : dirty) {
            if (nanoTime.getAsLong() - deadline >= 0) {
                LOG.error("data written to {} is lost: unmount timed out", writer.inode());
                continue;
            }
            try {
                writer.flush(false);
            } catch (FsException e) {
                LOG.error(
                        "data written to {} is lost because the commit at unmount failed: {}",
                        writer.inode(),
                        e.getMessage());
            }
        }
    }

    /** Commits all buffered writes now. A failure is reported to the programs that have the file open, as after a background commit. */
    public void commitAllNow() {
        for (FileWriter writer : List.copyOf(dirty)) {
            try {
                writer.flush(false);
            } catch (FsException e) {
                LOG.warn("commit of {} failed: {}", writer.inode(), e.getMessage());
            }
        }
    }
}
