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
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Invalidates attributes and pages in the kernel's cache; {@link NameNotices} does the same for names. Attributes are invalidated
 * at once, so that a file opened after a remote change has its new size. Pages are invalidated from a separate thread, because
 * the kernel needs a lock that a pending request may hold. These notices make changes visible quickly; correctness does not
 * depend on them, because the kernel's cache entries expire. Thread-safe; never blocks, except where a method says that it waits.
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

    /** How long {@link #changedPages} waits for a read after a larger size was reported. */
    private static final Duration UNREAD_MAX = Duration.ofSeconds(1);

    private static final long POLL_NANOS = 200_000;

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final ConcurrentMap<InodeId, Held> held = new ConcurrentHashMap<>();

    /** See {@link #reportingGrowth}. */
    private final ConcurrentMap<InodeId, CompletableFuture<Void>> growing = new ConcurrentHashMap<>();

    /** The number of notices per inode that have passed the check for a delay, and may not have reached the kernel yet. */
    private final ConcurrentMap<InodeId, Integer> sending = new ConcurrentHashMap<>();

    private final AtomicLong pauses = new AtomicLong();
    private final UnreadGrowth unread;
    private final Executor thread;
    private final Executor urgent;
    private volatile @Nullable KernelCache kernel;

    /**
     * {@code thread} runs one notice at a time, in order. {@code urgent} runs several at once. Both may reject tasks when
     * overloaded.
     */
    public KernelNotices(Executor thread, Executor urgent) {
        this(
                thread,
                urgent,
                CompletableFuture.delayedExecutor(UNREAD_MAX.toNanos(), TimeUnit.NANOSECONDS, Runnable::run));
    }

    KernelNotices(Executor thread, Executor urgent, Executor growthExpiry) {
        this.unread = new UnreadGrowth(growthExpiry);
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
     *
     * @param shrinks whether the kernel has to learn a smaller size from that read
     * @return see {@link #pause}
     */
    public long hold(InodeId inode, boolean shrinks) {
        return renew(inode, shrinks, null).pause;
    }

    /** As {@link #hold}, called by the thread that is about to reply to the read. */
    public void answering(InodeId inode, boolean shrinks) {
        Held unused = renew(inode, shrinks, Thread.currentThread());
    }

    /** Replaces an earlier hold without a gap, because that one may be about to time out. */
    private Held renew(InodeId inode, boolean shrinks, @Nullable Thread answering) {
        Held hold = held.compute(
                inode,
                (key, earlier) -> earlier == null || earlier.end.isDone()
                        ? new Held(pauses.incrementAndGet(), shrinks, answering, null)
                        : new Held(earlier.pause, shrinks || earlier.shrinks, answering, earlier.end));
        CompletableFuture<Void> unused = hold.end
                .completeOnTimeout(null, HELD.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((done, failure) -> {
                    held.remove(inode, hold);
                    hold.replied.complete(null);
                    if (hold.replaced != null) {
                        hold.replaced.complete(null);
                    }
                });
        return hold;
    }

    /** Identifies the current period without notices about the inode, which {@link #hold} has begun; 0 if there is none. */
    public long pause(InodeId inode) {
        Held hold = held.get(inode);
        return hold == null || hold.end.isDone() ? 0 : hold.pause;
    }

    /** Waits until another thread's reply has reached the kernel, for a few milliseconds at most. */
    public void awaitAnswered(InodeId inode) {
        Held hold = held.isEmpty() ? null : held.get(inode);
        if (hold != null && hold.answering != null && !Thread.currentThread().equals(hold.answering)) {
            hold.replied.join();
        }
    }

    /**
     * Called before a read is refused. If the kernel has to learn a smaller size, waits for notices that began before the {@link
     * #hold}. One that is blocked by the pages of this read has had its effect long before {@link #WAKE_UP} has passed.
     */
    public void awaitEarlierNotices(InodeId inode) {
        Held hold = held.get(inode);
        if (hold != null && hold.shrinks) {
            awaitSent(inode);
        }
    }

    private void awaitSent(InodeId inode) {
        for (long waited = 0; sending.containsKey(inode) && waited < WAKE_UP.toNanos(); waited += POLL_NANOS) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /**
     * Called before a larger size is reported. The kernel may ignore this reply because of an earlier notice, and then asks again
     * before the next read. To make sure that it accepts that second reply, this waits for notices in progress, and delays others until the file is read, for {@link
     * #WAKE_UP} at most. Those of {@link #changedPages} wait longer.
     */
    public void reportingGrowth(InodeId inode, long size) {
        if (!isAttached()) {
            return;
        }
        unread.reported(inode, size);
        CompletableFuture<Void> end = growing.compute(
                inode, (key, running) -> running == null || running.isDone() ? new CompletableFuture<>() : running);
        CompletableFuture<Void> unused = end.completeOnTimeout(null, WAKE_UP.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((done, failure) -> growing.remove(inode, end));
        awaitSent(inode);
    }

    /** Called when the kernel requests pages of the file up to {@code wanted}. */
    public void reading(InodeId inode, long wanted) {
        unread.requested(inode, wanted);
    }

    /** Called by the thread that has replied to a read of the file. */
    public void answered(InodeId inode) {
        CompletableFuture<Void> growth = growing.isEmpty() ? null : growing.get(inode);
        if (growth != null) {
            growth.complete(null);
        }
        Held hold = held.isEmpty() ? null : held.get(inode);
        if (hold != null && Thread.currentThread().equals(hold.answering)) {
            hold.replied.complete(null);
            if (hold.shrinks) {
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
        private final CompletableFuture<Void> replied = new CompletableFuture<>();
        private final long pause;
        private final boolean shrinks;
        private final @Nullable Thread answering;

        /** The end of the hold that this one has replaced, for which notices may be waiting. */
        private final @Nullable CompletableFuture<Void> replaced;

        Held(long pause, boolean shrinks, @Nullable Thread answering, @Nullable CompletableFuture<Void> replaced) {
            this.pause = pause;
            this.shrinks = shrinks;
            this.answering = answering;
            this.replaced = replaced;
        }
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

    /**
     * Drops all pages of a file that another mount is writing. Mainly memory mappings need this: before a read, the kernel fetches
     * the attributes of such a file, and drops its pages if they have changed. So this notice can wait until the kernel has accepted
     * a larger size, even if the program is slow to read.
     */
    public void changedPages(InodeId inode) {
        KernelCache cache = kernel;
        if (cache == null) {
            return;
        }
        CompletableFuture<Void> unused = free(inode)
                .thenCompose(freed -> send(thread, () -> {
                    if (!trySend(inode, () -> dropUnlessUnread(cache, inode))) {
                        changedPages(inode);
                    }
                    return DONE;
                }));
    }

    private void dropUnlessUnread(KernelCache cache, InodeId inode) {
        boolean isDeferred = unread.defer(inode, end -> {
            switch (end) {
                case READ -> changedPages(inode);
                case EXPIRED -> pages(inode);
            }
        });
        if (!isDeferred) {
            cache.invalidateInode(inode, Span.ALL.offset(), Span.ALL.length());
        }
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
