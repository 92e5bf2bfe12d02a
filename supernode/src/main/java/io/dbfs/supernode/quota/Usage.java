package io.dbfs.supernode.quota;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.Quota;
import io.dbfs.proto.QuotaSettings;
import io.dbfs.proto.QuotaUsage;
import io.dbfs.rpc.Channels;
import io.dbfs.search.Freshness;
import io.dbfs.search.Freshness.Progress;
import io.dbfs.search.IndexFeed;
import io.dbfs.search.IndexRunner;
import io.dbfs.search.UsageIndex;
import io.dbfs.search.UsageReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The usage as this process has counted it. Thread-safe. */
public final class Usage implements AutoCloseable {
    private static final int WAITING_THREADS = 32;
    private static final int QUEUE = 1000;

    /** How long one request waits for the index. The client then asks again. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final IndexRunner<UsageIndex> runner;
    private final Freshness freshness;
    private final ThreadPoolExecutor waiting = new ThreadPoolExecutor(
            WAITING_THREADS,
            WAITING_THREADS,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(QUEUE),
            DaemonThreads.factory("usage-fresh"));

    /** Returns the usage of a namespace, which is not counted before {@link #start}. */
    public static Usage create(
            ReplicatedGroup names,
            Supplier<List<String>> supernodes,
            Channels channels,
            UsageStorage.Place place,
            Predicate<InodeId> openOrphans) {
        // Mounts wait for the leader's figures, but only if there are quotas.
        BooleanSupplier urgent = () -> {
            if (!names.leadership().leads()) {
                return false;
            }
            try (StateView view = names.view(KvStore.NEWEST)) {
                QuotaSettings quotas = new QuotaTable(view).settings();
                return quotas.getDirectories() + quotas.getUsers() + quotas.getGroups() > 0;
            }
        };
        return new Usage(
                new IndexRunner<>(
                        "usage",
                        names,
                        supernodes,
                        channels,
                        new UsageStorage(names, place, openOrphans),
                        urgent,
                        TimeSource.SYSTEM),
                channels);
    }

    private Usage(IndexRunner<UsageIndex> runner, Channels channels) {
        this.runner = runner;
        this.freshness = new Freshness(runner.groups(), channels, runner.time().monotonic());
        waiting.allowCoreThreadTimeOut(true);
    }

    private Optional<IndexRunner.Opened<UsageIndex>> complete() {
        return runner.opened().filter(index -> index.feed().isComplete());
    }

    /** Whether files may still be charged with their sizes from before a failover. */
    boolean isRecounting() {
        return complete().filter(index -> index.feed().isRescanning()).isPresent();
    }

    /** Answers a question. Its argument is empty while the usage is being counted. */
    <R> R read(Function<Optional<UsageReader>, R> question) {
        Optional<IndexRunner.Opened<UsageIndex>> opened = complete();
        if (opened.isEmpty()) {
            return question.apply(Optional.empty());
        }
        try {
            return opened.get().index().read(reader -> question.apply(Optional.of(reader)));
        } catch (IllegalStateException failure) {
            if (complete().equals(opened)) {
                throw failure;
            }
            // The index has just been closed.
            return question.apply(Optional.empty());
        }
    }

    /** Completes with whether the index has caught up with the clusters that answer. It gives up after some seconds. */
    CompletableFuture<Boolean> catchUp() {
        return await(freshness::awaitAvailable, false);
    }

    /** Like {@link #catchUp}, for a mount that is about to refuse a call. */
    CompletableFuture<Progress> catchUpExactly() {
        return await(freshness::awaitExact, Progress.BEHIND);
    }

    private interface Wait<R> {
        R until(IndexFeed feed, long deadlineNanos) throws InterruptedException, IOException;
    }

    /** @param withoutIndex the result if the index is incomplete, or is closed meanwhile */
    private <R> CompletableFuture<R> await(Wait<R> wait, R withoutIndex) {
        Optional<IndexRunner.Opened<UsageIndex>> opened = complete();
        if (opened.isEmpty()) {
            return CompletableFuture.completedFuture(withoutIndex);
        }
        long deadlineNanos = runner.time().monotonicNanos() + FRESH_NANOS;
        try {
            return CompletableFuture.supplyAsync(
                    () -> run(wait, opened.get(), deadlineNanos).orElse(withoutIndex), waiting);
        } catch (RejectedExecutionException busy) {
            return CompletableFuture.failedFuture(
                    new FsException(Errno.EAGAIN, "too many requests wait for the usage index"));
        }
    }

    private <R> Optional<R> run(Wait<R> wait, IndexRunner.Opened<UsageIndex> opened, long deadlineNanos) {
        try {
            return Optional.of(wait.until(opened.feed(), deadlineNanos));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (IllegalStateException failure) {
            if (complete().equals(Optional.of(opened))) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /** Joins a quota with its usage. */
    static QuotaUsage of(Quota quota, Optional<UsageReader> usage) {
        QuotaUsage.Builder joined = QuotaUsage.newBuilder().setQuota(quota);
        usage.ifPresent(reader -> joined.setUsed(reader.of(quota.getSubject())));
        return joined.build();
    }

    @Override
    public void close() {
        waiting.shutdownNow();
        runner.close();
    }

    /** Starts counting. */
    public void start() {
        runner.start();
    }

    public void describe(Metrics metrics) {
        runner.describe(metrics);
    }
}
