package io.dbfs.csi;

import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import io.dbfs.common.concurrent.DaemonThreads;
import io.grpc.Status;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a bounded number of clones in the background, so that they outlast the calls that start them. Thread-safe, but calls with the
 * same id must not overlap.
 *
 * @param <T> describes what a clone creates
 */
final class CloneJobs<T> implements AutoCloseable {
    static final int RUNNING_MAX = 4;
    /** Includes the running clones. Each holds a snapshot of the filesystem. */
    static final int ACCEPTED_MAX = 16;

    private static final Logger LOG = LoggerFactory.getLogger(CloneJobs.class);
    private static final int FAILURES_MAX = 1000;

    private final String kind;
    private final Duration callWait;
    private final ExecutorService threads;
    private final Semaphore slots = new Semaphore(ACCEPTED_MAX);
    private final Map<String, Job<T>> jobs = new ConcurrentHashMap<>();
    private final Map<String, RuntimeException> failures = CacheBuilder.newBuilder()
            .maximumSize(FAILURES_MAX)
            .<String, RuntimeException>build()
            .asMap();

    /**
     * A clone that is ready to run.
     *
     * @param task receives a check that throws once the clone is cancelled. It is always run, so that it can release its snapshot.
     */
    record Work<T>(T result, Consumer<Runnable> task) {}

    private record Job<T>(T result, AtomicBoolean cancelled, CountDownLatch ended) {}

    /**
     * @param kind "volume" or "snapshot"
     * @param callWait how long a call waits for a clone to end
     */
    CloneJobs(String kind, Duration callWait) {
        this.kind = kind;
        this.callWait = callWait;
        this.threads = Executors.newFixedThreadPool(RUNNING_MAX, DaemonThreads.factory("csi-" + kind));
    }

    /**
     * Prepares a clone on the calling thread and queues it.
     *
     * @throws io.grpc.StatusRuntimeException ABORTED, without preparing anything, if too many are in progress
     */
    T start(String id, Supplier<Work<T>> prepare) {
        if (!slots.tryAcquire()) {
            throw CsiCalls.refusal(
                    Status.ABORTED, ACCEPTED_MAX + " other " + kind + "s are being cloned; try again later");
        }
        try {
            Work<T> work = prepare.get();
            Job<T> job = new Job<>(work.result(), new AtomicBoolean(), new CountDownLatch(1));
            failures.remove(id);
            jobs.put(id, job);
            threads.execute(() -> run(id, job, work));
            return work.result();
        } catch (RuntimeException e) {
            slots.release();
            throw e;
        }
    }

    private void run(String id, Job<T> job, Work<T> work) {
        try {
            work.task().accept(() -> {
                if (job.cancelled().get()) {
                    throw CsiCalls.refusal(Status.ABORTED, "the clone was cancelled");
                }
            });
        } catch (RuntimeException e) {
            if (!job.cancelled().get()) {
                LOG.warn("cannot create {} {}", kind, id, e);
                failures.put(id, e);
            }
        } finally {
            jobs.remove(id);
            slots.release();
            job.ended().countDown();
        }
    }

    /** Returns what a clone in progress will create. */
    Optional<T> pending(String id) {
        return Optional.ofNullable(jobs.get(id)).map(Job::result);
    }

    /**
     * Waits briefly for a clone, if one is in progress.
     *
     * @throws io.grpc.StatusRuntimeException ABORTED if it continues
     */
    void await(String id) {
        Job<T> job = jobs.get(id);
        if (job != null && !Uninterruptibles.awaitUninterruptibly(job.ended(), callWait)) {
            throw CsiCalls.refusal(Status.ABORTED, kind + " " + id + " is still being cloned; try again later");
        }
    }

    /** Throws the failure of the last clone with this id, once. */
    void reportFailure(String id) {
        RuntimeException failure = failures.remove(id);
        if (failure != null) {
            throw failure;
        }
    }

    /** Stops a clone if one is in progress, and waits for it as {@link #await} does. */
    void cancel(String id) {
        Optional.ofNullable(jobs.get(id)).ifPresent(job -> job.cancelled().set(true));
        await(id);
        failures.remove(id);
    }

    @Override
    public void close() {
        jobs.values().forEach(job -> job.cancelled().set(true));
        if (!DaemonThreads.finish(threads)) {
            LOG.info("incomplete clones will be deleted when the driver restarts");
        }
    }
}
