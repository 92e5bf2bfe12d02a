package io.dbfs.client.coherence;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.KernelCache;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Invalidates attributes and pages in the kernel's cache; {@link NameNotices} does the same for names. Attributes are invalidated
 * at once, so that a file opened after a remote change has its new size. Pages are invalidated from a separate thread, because
 * the kernel needs a lock that a pending request may hold. These notices make changes visible quickly; correctness does not
 * depend on them, because the kernel's cache entries expire. Thread-safe; never blocks, except {@link #awaitAnswered} and {@link #reportingGrowth}.
 */
public final class KernelNotices {
    private static final Logger LOG = LoggerFactory.getLogger(KernelNotices.class);

    /** Limit of {@link #hold}: the kernel repeats the read at once, or never if it was read-ahead. */
    private static final Duration HELD = Duration.ofMillis(500);

    /**
     * The kernel applies a short read in the thread of the program, which may run long after the reply on a busy host. An
     * earlier notice would make it keep the larger size, and return zeros up to it.
     */
    private static final Duration WAKE_UP = Duration.ofMillis(100);

    private static final long POLL_NANOS = 50_000;

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final ConcurrentMap<InodeId, Held> held = new ConcurrentHashMap<>();

    /** See {@link #reportingGrowth}. */
    private final ConcurrentMap<InodeId, CompletableFuture<Void>> growing = new ConcurrentHashMap<>();

    /** The number of notices per inode that have passed the check for a delay, and may not have reached the kernel yet. */
    private final ConcurrentMap<InodeId, Integer> sending = new ConcurrentHashMap<>();

    private final Executor thread;
    private final Executor urgent;
    private volatile @Nullable KernelCache kernel;

    /**
     * {@code thread} runs one notice at a time, in order. {@code urgent} runs several at once. Both may reject tasks when
     * overloaded.
     */
    public KernelNotices(Executor thread, Executor urgent) {
        this.thread = thread;
        this.urgent = urgent;
    }

    /** Starts sending notices to this kernel. */
    public void attach(KernelCache cache) {
        kernel = cache;
    }

    /** Whether the kernel supports mmap on files opened for direct I/O. */
    public boolean mapsDirectFiles() {
        KernelCache cache = kernel;
        return cache != null && cache.mapsDirectFiles();
    }

    /** Whether a kernel is attached. */
    public boolean isAttached() {
        return kernel != null;
    }

    /**
     * Delays notices about the inode until the kernel has repeated a read and it was {@link #answered}, for {@link #HELD} at
     * most. Used when the kernel must read a page once more without an invalidation in between.
     */
    public void hold(InodeId inode) {
        held.computeIfAbsent(inode, ignored -> {
            Held hold = new Held();
            CompletableFuture<Void> unused = hold.end
                    .completeOnTimeout(null, HELD.toNanos(), TimeUnit.NANOSECONDS)
                    .whenComplete((done, failure) -> held.remove(inode, hold));
            return hold;
        });
    }

    /** Whether notices about the inode are still delayed by {@link #hold}. */
    public boolean isHeld(InodeId inode) {
        return held.containsKey(inode);
    }

    /**
     * Called by the thread that is about to reply to the read.
     *
     * @param shrinks whether the kernel has to learn a smaller size from the reply
     */
    public void answering(InodeId inode, boolean shrinks) {
        hold(inode);
        Held hold = held.get(inode);
        if (hold != null) {
            hold.shrinks.compareAndSet(false, shrinks);
            hold.answering = Thread.currentThread();
        }
    }

    /** Waits until another thread's reply has reached the kernel, for {@link #HELD} at most. */
    public void awaitAnswered(InodeId inode) {
        Held hold = held.isEmpty() ? null : held.get(inode);
        if (hold != null && hold.answering != null && !Thread.currentThread().equals(hold.answering)) {
            hold.end.join();
        }
    }

    /**
     * Called before a larger size is reported. The kernel may ignore this reply because of an earlier notice, and then asks again
     * before the next read. To make sure that it accepts that second reply, notices are delayed until the file is read, for {@link
     * #WAKE_UP} at most.
     */
    public void reportingGrowth(InodeId inode) {
        if (!isAttached()) {
            return;
        }
        CompletableFuture<Void> end = growing.compute(
                inode, (key, running) -> running == null || running.isDone() ? new CompletableFuture<>() : running);
        CompletableFuture<Void> unused = end.completeOnTimeout(null, WAKE_UP.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((done, failure) -> growing.remove(inode, end));
        while (sending.containsKey(inode) && !end.isDone()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Called by the thread that has replied to a read of the file. */
    public void answered(InodeId inode) {
        CompletableFuture<Void> growth = growing.isEmpty() ? null : growing.get(inode);
        if (growth != null) {
            growth.complete(null);
        }
        Held hold = held.isEmpty() ? null : held.get(inode);
        if (hold != null && Thread.currentThread().equals(hold.answering)) {
            if (hold.shrinks.get()) {
                CompletableFuture<Void> unused =
                        hold.end.completeOnTimeout(null, WAKE_UP.toNanos(), TimeUnit.NANOSECONDS);
            } else {
                hold.end.complete(null);
            }
        }
    }

    /** Completes when notices about the inode may be sent. */
    private CompletableFuture<Void> free(InodeId inode) {
        Held hold = held.get(inode);
        return hold == null || hold.end.isDone() ? growing.getOrDefault(inode, DONE) : hold.end;
    }

    /** Sends a notice unless notices about the inode are being delayed; returns whether it did. */
    private boolean trySend(InodeId inode, Runnable notice) {
        sending.merge(inode, 1, Integer::sum);
        try {
            boolean isFree = free(inode).isDone();
            if (isFree) {
                notice.run();
            }
            return isFree;
        } finally {
            sending.computeIfPresent(inode, (key, count) -> count == 1 ? null : count - 1);
        }
    }

    /** A period without notices about an inode. */
    private static final class Held {
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private volatile @Nullable Thread answering;
        private final AtomicBoolean shrinks = new AtomicBoolean();
    }

    /** Invalidates attributes after the identity changed. Completes when the kernel has done so. */
    @CanIgnoreReturnValue
    public CompletableFuture<Void> identity(InodeId inode) {
        KernelCache cache = kernel;
        return cache == null || trySend(inode, () -> cache.invalidateAttributes(inode))
                ? DONE
                : free(inode).thenCompose(freed -> identity(inode));
    }

    /** Invalidates attributes and pages after the contents changed. Completes when the attributes are invalidated. */
    public CompletableFuture<Void> contents(InodeId inode) {
        CompletableFuture<Void> invalidated = identity(inode);
        pages(inode);
        return invalidated;
    }

    /** Drops all pages of a file soon. */
    public void pages(InodeId inode) {
        drop(thread, inode, Span.ALL);
    }

    /** Drops valid pages that are no longer needed. */
    public void unneeded(InodeId inode, Span span) {
        drop(thread, inode, span);
    }

    /** Drops pages that must not be used again. Completes when they are gone, exceptionally when that is uncertain. */
    public CompletableFuture<Void> drop(InodeId inode, Span span) {
        return drop(urgent, inode, span);
    }

    @CanIgnoreReturnValue
    private CompletableFuture<Void> drop(Executor executor, InodeId inode, Span span) {
        KernelCache cache = kernel;
        return free(inode).thenCompose(freed -> cache == null ? DONE : dropFree(executor, cache, inode, span));
    }

    private CompletableFuture<Void> dropFree(Executor executor, KernelCache cache, InodeId inode, Span span) {
        // A delay may begin while this notice is queued.
        return send(
                executor,
                () -> trySend(inode, () -> cache.invalidateInode(inode, span.offset(), span.length()))
                        ? DONE
                        : drop(executor, inode, span));
    }

    /** Completes with the future that the notice returns. */
    @SuppressWarnings("FutureReturnValueIgnored") // The inner stage is what the outer one completes with.
    static CompletableFuture<Void> send(Executor executor, Supplier<CompletableFuture<Void>> notice) {
        try {
            return CompletableFuture.supplyAsync(notice, executor)
                    .thenCompose(sent -> sent)
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            LOG.error("a notice to the kernel failed", failure);
                        }
                    });
        } catch (RejectedExecutionException e) {
            // The kernel's cache entries expire by themselves within a second.
            LOG.debug("notice to the kernel dropped: queue full or mount closing");
            return CompletableFuture.failedFuture(e);
        }
    }
}
