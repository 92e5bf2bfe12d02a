package io.dbfs.client.coherence;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.fs.ReplyReceipt;
import io.dbfs.natives.MemoryPages;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Invalidates attributes and pages in the kernel's cache; {@link NameNotices} does the same for names. Pages are invalidated from
 * a separate thread, because the kernel needs a lock that a pending request may hold.
 *
 * <p>Each notice also makes the kernel discard the attributes and short reads that it has requested and not applied yet
 * (fs/fuse/inode.c, fuse_change_attributes). It then continues with the earlier mode and size. Therefore a notice is sent only if
 * the kernel may have cached something ({@link KernelInode}), and waits for the replies that matter ({@link NoticeGate}).
 * Thread-safe; never blocks, except where a method says that it waits.
 */
public final class KernelNotices {
    private static final Logger LOG = LoggerFactory.getLogger(KernelNotices.class);

    /** How long the kernel may not cache attributes after the identity has changed, because more changes are likely. */
    static final Duration UNCACHED = Duration.ofMillis(100);

    /** How long a notice about attributes can be paused. Another mount waits for it, and servers allow 0.85 s. */
    static final Duration ATTRIBUTES_DELAY_MAX = Duration.ofMillis(500);

    private static final Duration LOCKED_PAGE_WAIT = Duration.ofMillis(200);
    private static final Duration RETRY = Duration.ofMillis(1);
    private static final long INODES_MAX = 16_384;
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final Cache<InodeId, KernelInode> inodes = Caffeine.newBuilder()
            .maximumSize(INODES_MAX)
            .executor(Runnable::run)
            .build();

    private final NoticeGate gate;
    private final LinkRemovals linkRemovals;
    private final NoticeTimer timer;
    private final Executor thread;
    private final Executor urgent;
    private volatile @Nullable KernelCache kernel;

    /** Kept apart from {@link #inodes}, so that it is not evicted. */
    private volatile Map<InodeId, KernelInode> root = Map.of();

    /**
     * {@code thread} runs one notice at a time, in order. {@code urgent} runs several at once. Both may reject tasks when
     * overloaded.
     */
    public KernelNotices(Executor thread, Executor urgent, LongSupplier nanoTime) {
        this(nanoTime::getAsLong, thread, urgent);
    }

    KernelNotices(NoticeTimer timer, Executor thread, Executor urgent) {
        this.thread = thread;
        this.urgent = urgent;
        this.timer = timer;
        Supplier<ReplyReceipt> currentReply = () -> {
            KernelCache cache = kernel;
            return cache == null ? ReplyReceipt.NONE : cache.currentReply();
        };
        this.gate = new NoticeGate(timer, currentReply);
        this.linkRemovals = new LinkRemovals(timer, currentReply);
    }

    /** Declares that no earlier daemon has served the mount, so that the kernel has no attributes of its root. */
    public void newMount(InodeId rootInode) {
        root = Map.of(rootInode, KernelInode.newRoot(timer.nowNanos()));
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

    public NoticeGate gate() {
        return gate;
    }

    public LinkRemovals linkRemovals() {
        return linkRemovals;
    }

    /** Must be called for each reply with attributes, which are valid for this long. Returns how long the kernel may cache them. */
    public long cacheableNanos(InodeId inode, long validNanos) {
        KernelInode known = find(inode);
        if (known == null) {
            return validNanos;
        }
        if (known.reportsPermissions()) {
            gate.reportingPermissions(inode);
        }
        return known.cacheableNanos(validNanos, timer.nowNanos());
    }

    /** Must be called before each read or write that may leave pages in the kernel. */
    public void pagesUsed(InodeId inode) {
        KernelInode known = inodes.getIfPresent(inode);
        if (known != null) {
            known.pagesUsed();
        }
    }

    /** Invalidates attributes after a change that does not affect permissions. Completes when the kernel has done so. */
    @CanIgnoreReturnValue
    public CompletableFuture<Void> identity(InodeId inode) {
        return attributes(inode, UNCACHED);
    }

    /** As {@link #identity}, and keeps the kernel from caching the attributes for some time. */
    public CompletableFuture<Void> attributes(InodeId inode, Duration uncached) {
        long untilNanos = timer.nowNanos() + uncached.toNanos();
        return invalidate(
                inode, notice -> track(inode).changed(notice, untilNanos), cache -> cache.invalidateAttributes(inode));
    }

    /** As {@link #identity}, after a change of the mode, the owner or the ACL. */
    public CompletableFuture<Void> permissions(InodeId inode) {
        long untilNanos = timer.nowNanos() + UNCACHED.toNanos();
        return invalidate(
                inode,
                notice -> track(inode).permissionsChanged(notice, untilNanos),
                cache -> cache.invalidatePermissions(inode));
    }

    @SuppressWarnings("ReferenceEquality") // Futures are compared by identity.
    private CompletableFuture<Void> invalidate(
            InodeId inode, UnaryOperator<CompletableFuture<Void>> covering, Consumer<KernelCache> notice) {
        if (!isAttached()) {
            return DONE;
        }
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> awaited = covering.apply(own);
        if (awaited == own) {
            CompletableFuture<Void> _ = submit(Runnable::run, inode, ATTRIBUTES_DELAY_MAX, notice)
                    .whenComplete((done, failure) -> own.complete(null));
        }
        return awaited;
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
     * Drops the pages of an open file that another mount is writing. Mainly memory mappings need this: before a read, the kernel
     * fetches the attributes of such a file, and drops its pages if they have changed.
     */
    public void changedPages(InodeId inode) {
        if (!isAttached()) {
            return;
        }
        KernelInode known = track(inode);
        known.pagesChanged(timer.nowNanos()).ifPresent(delay -> {
            CompletableFuture<Void> _ = (delay.isZero() ? DONE : timer.after(delay))
                    .thenCompose(due -> submit(thread, inode, ProtectedReplies.PROTECTION_MAX, cache -> {
                        if (known.hasStalePages()) {
                            dropPages(cache, inode, Span.ALL);
                        }
                    }))
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            known.pageNoticeFailed();
                        }
                    });
        });
    }

    /** Drops valid pages that are no longer needed. */
    public void unneeded(InodeId inode, Span span) {
        drop(thread, inode, span);
    }

    /** Drops pages that must not be used again. Completes when they are gone, exceptionally when that is uncertain. */
    public CompletableFuture<Void> drop(InodeId inode, Span span) {
        return drop(urgent, inode, span);
    }

    /**
     * Drops the pages of a write that is about to fail, and waits for that. The kernel has already copied the data into them, and
     * some kernels would return it to readers. A partial last page can be locked until the reply, so the wait is then short.
     */
    public void dropRefused(InodeId inode, Span span) {
        boolean endsWithFullPage =
                span.length() >= MemoryPages.BYTES && (span.offset() + span.length()) % MemoryPages.BYTES == 0;
        Duration wait = endsWithFullPage ? ProtectedReplies.PROTECTION_MAX : LOCKED_PAGE_WAIT;
        // A failure of the notice has been logged, and must not replace the error of the write.
        CompletableFuture.anyOf(drop(inode, span).exceptionally(failure -> null), timer.after(wait))
                .join();
    }

    @CanIgnoreReturnValue
    private CompletableFuture<Void> drop(Executor executor, InodeId inode, Span span) {
        return submit(executor, inode, ProtectedReplies.PROTECTION_MAX, cache -> dropPages(cache, inode, span));
    }

    /** Drops all pages despite a pause, and waits for that. No notice of {@link #changedPages} for an earlier change follows. */
    public void dropNow(InodeId inode) {
        KernelCache cache = kernel;
        if (cache != null) {
            boolean _ = gate.trySend(inode, /* overdue= */ true, () -> dropPages(cache, inode, Span.ALL));
            gate.awaitEarlierNotices(inode);
        }
    }

    private void dropPages(KernelCache cache, InodeId inode, Span span) {
        KernelInode known = find(inode);
        if (known != null && span.equals(Span.ALL)) {
            known.droppingPages(timer.nowNanos());
        }
        cache.invalidateInode(inode, span.offset(), span.length());
    }

    private @Nullable KernelInode find(InodeId inode) {
        KernelInode known = root.get(inode);
        return known != null ? known : inodes.getIfPresent(inode);
    }

    private KernelInode track(InodeId inode) {
        KernelInode known = root.get(inode);
        return known != null ? known : inodes.get(inode, key -> new KernelInode(timer.nowNanos()));
    }

    /** Sends a notice when the gate is open, or after it has waited at the gate for {@code delayMax}. */
    private CompletableFuture<Void> submit(
            Executor executor, InodeId inode, Duration delayMax, Consumer<KernelCache> notice) {
        KernelCache cache = kernel;
        return cache == null
                ? DONE
                : attempt(executor, inode, timer.nowNanos() + delayMax.toNanos(), () -> notice.accept(cache));
    }

    private CompletableFuture<Void> attempt(Executor executor, InodeId inode, long deadlineNanos, Runnable notice) {
        CompletableFuture<Void> open = new CompletableFuture<>();
        completeWhenOpen(open, inode, deadlineNanos);
        return open.thenCompose(opened -> {
            // The notice can wait long behind one that needs a locked page, and another pause may begin meanwhile.
            // That wait must not make it overdue.
            long remainingNanos = deadlineNanos - timer.nowNanos();
            return send(
                    executor,
                    () -> gate.trySend(inode, remainingNanos <= 0, notice)
                            ? DONE
                            : attempt(executor, inode, timer.nowNanos() + remainingNanos, notice));
        });
    }

    private void completeWhenOpen(CompletableFuture<Void> open, InodeId inode, long deadlineNanos) {
        if (gate.isOpen(inode) || timer.nowNanos() - deadlineNanos >= 0) {
            open.complete(null);
        } else {
            CompletableFuture<Void> _ = timer.after(RETRY).thenRun(() -> completeWhenOpen(open, inode, deadlineNanos));
        }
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
            // The kernel's cache entries expire within a second anyway.
            LOG.debug("notice to the kernel dropped: queue full or mount closing");
            return CompletableFuture.failedFuture(e);
        }
    }
}
