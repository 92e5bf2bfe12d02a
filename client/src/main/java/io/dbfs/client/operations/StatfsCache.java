package io.dbfs.client.operations;

import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.model.FilesystemUsage;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.FileSystem.Statistics;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Caches the result of statvfs(3) for a second. Thread-safe. */
public final class StatfsCache {
    private static final Logger LOG = LoggerFactory.getLogger(StatfsCache.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NamesClient names;
    private final LongSupplier nanoTime;
    private volatile @Nullable CachedUsage cached;

    private record CachedUsage(FilesystemUsage usage, boolean partial, long atNanos) {}

    public StatfsCache(NamesClient names, LongSupplier nanoTime) {
        this.names = names;
        this.nanoTime = nanoTime;
    }

    /** Returns the statistics for files with this policy. */
    public Statistics get(StoragePolicy policy) {
        FilesystemUsage whole = usage();
        Statistics ofClass =
                statistics(whole.byDiskClass().getOrDefault(policy.finalClass(), whole), policy.replicas());
        // Writes overflow to the other class, so programs must not conclude that they would fail.
        return ofClass.freeBytes() > 0 ? ofClass : statistics(whole, policy.replicas());
    }

    private static Statistics statistics(FilesystemUsage usage, int replicas) {
        List<Long> byReplicas = usage.freeBytesByReplicas();
        long free = replicas == 0 || replicas > byReplicas.size() ? usage.freeBytes() : byReplicas.get(replicas - 1);
        return new Statistics(usage.totalBytes() - usage.freeBytes() + free, free, usage.inodes());
    }

    private FilesystemUsage usage() {
        long now = nanoTime.getAsLong();
        CachedUsage last = cached;
        if (last != null && now - last.atNanos() < VALID_NANOS) {
            return last.usage();
        }
        FilesystemUsage reply = names.statFilesystem();
        // After a change of the supernode's leader, not every node has reported its space yet.
        FilesystemUsage shown = reply.partial() && last != null && !last.partial() ? last.usage() : reply;
        cached = new CachedUsage(shown, reply.partial(), now);
        return shown;
    }

    /** Asks until the statistics cover the whole system; false on timeout. */
    public boolean awaitComplete(Duration timeout, ScheduledExecutorService timer, Executor workers)
            throws InterruptedException {
        CompletableFuture<Void> complete = new CompletableFuture<>();
        ScheduledFuture<?> asking = timer.scheduleWithFixedDelay(
                () -> workers.execute(() -> {
                    try {
                        if (isComplete()) {
                            complete.complete(null);
                        }
                    } catch (FsException e) {
                        LOG.debug("statistics: {}", e.getMessage());
                    }
                }),
                0,
                POLL.toMillis(),
                TimeUnit.MILLISECONDS);
        try {
            complete.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("completes with nothing else", e);
        } finally {
            asking.cancel(false);
        }
    }

    /** Whether the supernode has reports from all nodes, and there is at least one. Sends a request. */
    private boolean isComplete() {
        FilesystemUsage reply = names.statFilesystem();
        return !reply.partial() && reply.totalBytes() > 0;
    }

    /** Whether contents of deleted files are still being released. Sends a request. */
    public boolean isReleasing() {
        try {
            return names.statFilesystem().releasing();
        } catch (FsException e) {
            if (e.errno() == Errno.EINTR) {
                throw e;
            }
            // Without a reply, treat the cluster as full.
            return false;
        }
    }
}
