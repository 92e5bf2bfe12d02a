package io.dbfs.client.inode;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.client.coherence.KernelNotices;
import io.dbfs.client.coherence.Span;
import io.dbfs.client.contents.EofPages;
import io.dbfs.client.contents.ShortReads;
import io.dbfs.client.contents.ZeroFilledTail;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents the kernel from returning zeros as data where an open file has grown; see {@link ZeroFilledTail}. Thread-safe.
 *
 * <p>The kernel ignores attributes that it requested before an invalidation, but still passes them to fstat(2). So that a program
 * can read up to the size that it has seen, notices pause after a larger size was reported. That pause does not delay
 * the writer, because the kernel may not cache the attributes of a file that another mount is writing. Files that are opened in
 * this state bypass the kernel's pages.
 */
public final class EofPageGuard {
    private static final Logger LOG = LoggerFactory.getLogger(EofPageGuard.class);
    /** How long a file counts as contested after a remote change, because more changes are likely. */
    private static final Duration CONTESTED = Duration.ofSeconds(1);

    /** This matches the number of files for which a mount receives invalidations. */
    private static final long CONTESTED_MAX = 65_536;

    private final KernelNotices kernel;
    private final LongSupplier nanoTime;
    /** The time of the last remote change per file, also of closed ones: a program may reopen the file for each read. */
    private final Cache<InodeId, Long> changes = Caffeine.newBuilder()
            .maximumSize(CONTESTED_MAX)
            .executor(Runnable::run)
            .build();

    public EofPageGuard(KernelNotices kernel, LongSupplier nanoTime) {
        this.kernel = kernel;
        this.nanoTime = nanoTime;
    }

    /**
     * Whether the file should bypass the kernel's pages when it is opened now, because another mount is writing it. False if the
     * kernel could not mmap it then.
     */
    public boolean bypassesPageCache(OpenFile file) {
        return isContested(file.inode()) && kernel.mapsDirectFiles();
    }

    /** Whether another mount has just changed the file. The kernel must not cache its attributes then. */
    boolean isContested(InodeId inode) {
        Long changedNanos = changes.getIfPresent(inode);
        return changedNanos != null && nanoTime.getAsLong() - changedNanos < CONTESTED.toNanos();
    }

    /** As {@link KernelNotices#cacheableNanos}. */
    long cacheableNanos(InodeId inode, long validNanos) {
        return kernel.cacheableNanos(inode, isContested(inode) ? 0 : validNanos);
    }

    /** Called when the kernel requests the pages of [offset, wanted). */
    public EofPages.Arrival arrives(OpenFile file, long offset, long wanted) {
        return file.eofPages().arrives(new ShortReads.Read(offset, wanted), kernel.gate());
    }

    /**
     * Called after the kernel requested data up to {@code wanted} and the read ended at {@code end}.
     *
     * @param remoteChanges number of remote changes when the read began
     * @return whether the file still ends there; if not, the read must continue
     */
    public boolean endsAt(OpenFile file, long end, long wanted, int remoteChanges) {
        return file.eofPages().endsAt(end, wanted, remoteChanges);
    }

    /**
     * Called before a read into the kernel's pages returns only the data before {@code end}, the end of the file; see
     * {@link ShortReads}.
     *
     * @throws FsException EAGAIN, which makes the kernel repeat the read and does not reach the program
     */
    public void answerShort(OpenFile file, EofPages.Arrival arrival, long end) {
        if (!kernel.isAttached()) {
            return;
        }
        InodeId inode = file.inode();
        boolean contested = isContested(inode);
        // One reply at a time, because the kernel uses the size from the first one.
        kernel.gate().awaitAnswered(inode);
        boolean admitted = file.eofPages().admitsShortRead(arrival, end, contested, kernel.gate());
        if (!admitted) {
            // This is necessary even if the file has not shrunk, because it can shrink before the kernel repeats the
            // read, and the repeated read cannot be refused.
            kernel.gate().awaitEarlierNotices(inode);
            throw new FsException(Errno.EAGAIN, "the kernel may assume that " + inode + " is longer than " + end);
        }
    }

    /** Records that a local program has extended the file to at least {@code end}, and that the kernel knows this size. */
    public void extendedHere(OpenFile file, long end) {
        file.eofPages().extendedHere(end);
    }

    /**
     * Invalidates the kernel's cache after another mount has changed the file; pages with zeros are dropped urgently. Completes when
     * the kernel does not use the old size any more.
     */
    public CompletableFuture<Void> changedElsewhere(OpenFile file) {
        file.contentsChangedRemotely();
        ZeroFilledTail.@Nullable Leaving leaving = file.eofPages().leave(Long.MAX_VALUE);
        CompletableFuture<Void> invalidated = changedElsewhere(file.inode());
        if (leaving != null) {
            whenDropped(kernel.drop(file.inode(), Span.ALL), file, leaving);
        } else {
            kernel.changedPages(file.inode());
        }
        return invalidated;
    }

    /** Handles a remote change of a file that is not open. Its pages are dropped when it is opened. */
    public CompletableFuture<Void> changedElsewhere(InodeId inode) {
        changes.put(inode, nanoTime.getAsLong());
        return kernel.attributes(inode, CONTESTED);
    }

    /** As {@link KernelNotices#dropNow}. */
    public void dropAllPages(InodeId inode) {
        kernel.dropNow(inode);
    }

    /** The size to report to the kernel for a file of this size. May wait briefly for notices in progress. */
    long reportableSize(OpenFile file, long size) {
        dropBefore(file, size);
        long reportable = file.eofPages().reportableSize(size);
        boolean grows = file.eofPages().show(reportable);
        if (kernel.isAttached() && isContested(file.inode())) {
            kernel.gate().reportingSize(file.inode(), reportable, grows);
        }
        return reportable;
    }

    /**
     * Called after a local program has extended the file without using the kernel's pages. Drops them before the kernel learns
     * the new size.
     */
    public void extendedBypassingPages(OpenFile file) {
        free(file);
        extendedHere(file, file.contents().sizeBytes());
    }

    /**
     * Makes the actual size visible to the kernel. Waits up to a second for pages to be dropped, so it must not be called by
     * operations for which the kernel locks pages: reads, and writes through its cache.
     */
    public void free(OpenFile file) {
        dropBefore(file, file.contents().sizeBytes());
        CompletableFuture<Void> gone = file.eofPages().allGone();
        try {
            gone.get(ZeroFilledTail.WITHHOLD_NANOS_MAX, TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.warn(
                    "dropping the kernel's page at the former end of {} took too long or failed: {}",
                    file.inode(),
                    e.toString());
            extendedHere(file, file.contents().sizeBytes());
        } catch (InterruptedException e) {
            // The operation itself is complete.
            Thread.currentThread().interrupt();
            extendedHere(file, file.contents().sizeBytes());
        }
    }

    private void dropBefore(OpenFile file, long size) {
        ZeroFilledTail.@Nullable Leaving leaving = file.eofPages().leave(size);
        if (leaving != null) {
            whenDropped(kernel.drop(file.inode(), leaving.pages()), file, leaving);
        }
    }

    private void whenDropped(CompletableFuture<Void> dropped, OpenFile file, ZeroFilledTail.Leaving leaving) {
        CompletableFuture<Void> _ = dropped.whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.warn("dropping the kernel's page at the former end of {} failed", file.inode(), failure);
            }
            if (file.eofPages().left(leaving)) {
                // The kernel may have cached the smaller size.
                kernel.identity(file.inode());
            }
            leaving.gone().complete(null);
        });
    }
}
