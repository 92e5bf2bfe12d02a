package io.dbfs.client.inflight;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.model.SessionRenewal.ProfilingRequest;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.log.CurrentOperation;
import io.dbfs.rpc.request.OperationsReport;
import io.dbfs.rpc.request.OperationsReport.ProfileResult;
import io.dbfs.rpc.request.RecentOperations;
import io.dbfs.rpc.request.RecentOperations.OperationSample;
import io.dbfs.rpc.request.SlowWait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that a mount's threads work on. Thread-safe. */
public final class OperationsInFlight {
    private static final int LISTED_MAX = 100;
    private static final int SAMPLES_MAX = 200;

    /** One for each thread that has ever worked for this mount. */
    private final Set<ThreadOperation> threads = ConcurrentHashMap.newKeySet();

    private final FileOpeners openers = new FileOpeners();
    private final LongSupplier nanoTime;
    /** Counts the calls of {@link #recent}. */
    private volatile int period;

    private volatile boolean hard;
    private volatile @Nullable OperationProfile profile;
    private volatile Supplier<List<SlowWait>> others = List::of;

    @GuardedBy("this")
    private long periodBeganNanos;

    /** @param nanoTime monotonic clock */
    public OperationsInFlight(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.periodBeganNanos = nanoTime.getAsLong();
    }

    /** Begins an operation of the calling thread, which has to {@link ThreadOperation#end} it. */
    ThreadOperation begin(String operation, InodeId inode, Caller caller) {
        return begin(operation, inode, FileOpeners.user(caller));
    }

    /** Begins an operation that is attributed to the user who opened the handle. */
    ThreadOperation begin(String operation, InodeId inode, HandleId file) {
        return begin(operation, inode, FileOpeners.userOf(file));
    }

    private ThreadOperation begin(String operation, InodeId inode, long user) {
        ThreadOperation current = ThreadOperation.current();
        current.begin(this, operation, inode.value(), user);
        return current;
    }

    /** Sets whether operations wait for the servers without a limit. */
    public void setHard(boolean unlimited) {
        hard = unlimited;
    }

    /** Returns whether the calling thread's operation continues after a timeout. */
    boolean keepsWaiting() {
        return hard && !CurrentOperation.isAbandoned();
    }

    FileOpeners openers() {
        return openers;
    }

    int period() {
        return period;
    }

    /** Returns the current profile, or null if none is requested. */
    @Nullable
    OperationProfile profile() {
        return profile;
    }

    /**
     * Starts collecting the slowest operations on request, and discards them when the request is withdrawn. Called by
     * one thread.
     */
    public void profile(Optional<ProfilingRequest> order) {
        OperationProfile current = profile;
        if (order.isEmpty()) {
            profile = null;
        } else if (current == null || current.id() != order.get().id()) {
            profile = new OperationProfile(order.get(), nanoTime.getAsLong());
        }
    }

    /** The slowest operations so far; empty while they are not requested. */
    Optional<ProfileResult> profiled() {
        OperationProfile current = profile;
        return current == null ? Optional.empty() : Optional.of(current.result(nanoTime.getAsLong()));
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    void add(ThreadOperation thread) {
        threads.add(thread);
    }

    void remove(ThreadOperation thread) {
        threads.remove(thread);
    }

    /** Adds a source of waits that belong to no thread. The supplier must not block. */
    public void reportAlso(Supplier<List<SlowWait>> waits) {
        others = waits;
    }

    /** Returns the report that the mount sends every few seconds. Does not block. */
    public OperationsReport report() {
        return new OperationsReport(
                Stream.concat(slow().stream(), others.get().stream()).toList(), recent(), profiled());
    }

    /** Returns the operations since the last call, with at most 200 samples. Called every few seconds. */
    synchronized RecentOperations recent() {
        long now = nanoTime.getAsLong();
        Duration length = Duration.ofNanos(now - periodBeganNanos);
        periodBeganNanos = now;
        long count = 0;
        long bytes = 0;
        long written = 0;
        List<OperationSample> samples = new ArrayList<>();
        for (ThreadOperation thread : threads) {
            RecentOperations done = thread.takeRecent();
            count += done.operations();
            bytes += done.bytes();
            written += done.writtenBytes();
            samples.addAll(done.samples());
        }
        period++;
        return new RecentOperations(length, count, bytes, written, bounded(samples));
    }

    /** Returns a random subset that represents all samples. */
    private static List<OperationSample> bounded(List<OperationSample> samples) {
        if (samples.size() <= SAMPLES_MAX) {
            return samples;
        }
        Collections.shuffle(samples);
        List<OperationSample> chosen = samples.subList(0, SAMPLES_MAX);
        double factor = sum(samples) / sum(chosen);
        return chosen.stream()
                .map(sample -> sample.standingFor(sample.operations() * factor))
                .toList();
    }

    private static double sum(List<OperationSample> samples) {
        return samples.stream().mapToDouble(OperationSample::operations).sum();
    }

    /** Operations that have waited for longer than {@link SlowWait#SLOW}, the longest wait first, at most 100. Called about once a second. */
    List<SlowWait> slow() {
        threads.removeIf(thread -> !thread.isAlive());
        long now = nanoTime.getAsLong();
        return threads.stream()
                .map(thread -> thread.slow(now, SlowWait.SLOW))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(SlowWait::waiting).reversed())
                .limit(LISTED_MAX)
                .toList();
    }
}
