package io.dbfs.client.contents;

import io.dbfs.common.ClusterId;
import io.dbfs.common.FsException;
import io.dbfs.rpc.request.SlowWait;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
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

    private static final int REPORTED_MAX = 20;

    private final ExecutorService workers;
    private final Executor retries;
    private final ScheduledExecutorService timer;
    private final LongSupplier nanoTime;
    private final long commitDelayNanos;
    private final Set<FileWriter> dirty = ConcurrentHashMap.newKeySet();
    /** Writers with a queued or running task. At most one per file, which bounds the workers' queue. */
    private final Set<FileWriter> scheduled = ConcurrentHashMap.newKeySet();

    /** Writers with a task of {@link #flushSoon}, and whether it must run once more. */
    private final ConcurrentMap<FileWriter, Boolean> flushing = new ConcurrentHashMap<>();

    /** The clusters whose stalled files are being retried. */
    private final Set<ClusterId> retrying = ConcurrentHashMap.newKeySet();

    private final DemandTimer sweeps;

    /**
     * Creates a flusher on executors that the caller shuts down.
     *
     * @param workers run commits, which block
     * @param retries runs one task for each cluster with stalled files, so that an outage does not occupy the workers
     */
    public Flusher(
            ExecutorService workers,
            Executor retries,
            ScheduledExecutorService timer,
            LongSupplier nanoTime,
            Duration commitDelay) {
        this.workers = workers;
        this.retries = retries;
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

    /** Schedules a commit of everything that was written to this file. Frequent calls occupy only one worker. */
    void flushSoon(FileWriter writer) {
        if (flushing.put(writer, true) == null) {
            submitFlush(writer);
        }
    }

    private void submitFlush(FileWriter writer) {
        try {
            workers.execute(() -> {
                flushing.put(writer, false);
                try {
                    if (!writer.isStalled()) {
                        run(writer, writer::commitInBackground);
                    }
                } finally {
                    if (!flushing.remove(writer, false)) {
                        submitFlush(writer);
                    }
                }
            });
        } catch (RejectedExecutionException closing) {
            flushing.remove(writer);
        }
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
    void sweep() {
        long now = nanoTime.getAsLong();
        for (FileWriter writer : List.copyOf(dirty)) {
            OptionalLong since = writer.dirtySinceNanos();
            if (since.isEmpty()) {
                forget(writer);
            } else if (writer.isStalled()) {
                scheduleRetries(writer.cluster());
            } else if (now - since.getAsLong() >= commitDelayNanos) {
                schedule(writer, writer::commitInBackground);
            }
        }
    }

    private void forget(FileWriter writer) {
        dirty.remove(writer);
        if (writer.dirtySinceNanos().isPresent()) {
            // The file was written between the check and the removal.
            dirty.add(writer);
        }
    }

    private void schedule(FileWriter writer, Runnable commit) {
        if (writer.isStalled() || !scheduled.add(writer)) {
            return;
        }
        try {
            workers.execute(() -> {
                scheduled.remove(writer);
                if (!writer.isStalled()) {
                    run(writer, commit);
                }
            });
        } catch (RejectedExecutionException e) {
            scheduled.remove(writer);
        }
    }

    private static void run(FileWriter writer, Runnable commit) {
        try {
            commit.run();
        } catch (FsException e) {
            LOG.warn("background commit of {} failed and will be retried: {}", writer.inode(), e.getMessage());
        }
    }

    private void scheduleRetries(ClusterId cluster) {
        if (!retrying.add(cluster)) {
            return;
        }
        try {
            retries.execute(() -> retry(cluster));
        } catch (RejectedExecutionException closing) {
            retrying.remove(cluster);
        }
    }

    private void retry(ClusterId cluster) {
        try {
            for (FileWriter writer : List.copyOf(dirty)) {
                if (writer.isStalled() && writer.cluster().equals(cluster)) {
                    run(writer, () -> {
                        // The open batch accepts writes for as long as the earlier ones are waiting.
                        writer.commitClosed();
                        writer.commitInBackground();
                    });
                }
            }
        } finally {
            retrying.remove(cluster);
        }
    }

    /** Describes the files that have been stalled longest, because no program may be waiting for them. Does not block. */
    public List<SlowWait> stalled() {
        long now = nanoTime.getAsLong();
        return dirty.stream()
                .filter(FileWriter::isStalled)
                .map(writer -> new SlowWait(
                        "write-back",
                        writer.inode().value(),
                        Duration.ofNanos(now - writer.dirtySinceNanos().orElse(now)),
                        writer.describeCluster(),
                        Optional.empty()))
                .sorted(Comparator.comparing(SlowWait::waiting).reversed())
                .limit(REPORTED_MAX)
                .toList();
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
                writer.flush();
            } catch (FsException e) {
                LOG.error(
                        "data written to {} is lost because the commit at unmount failed: {}",
                        writer.inode(),
                        e.getMessage());
            }
        }
    }

    /** Commits all buffered writes now, except those of stalled files. A loss is reported as after a background commit. */
    public void commitAllNow() {
        List.copyOf(dirty).forEach(FileWriter::flushOrDefer);
    }
}
