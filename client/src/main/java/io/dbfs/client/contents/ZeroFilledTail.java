package io.dbfs.client.contents;

import io.dbfs.client.coherence.Span;
import io.dbfs.natives.MemoryPages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks zeros that the kernel has added to a file's pages. It fills the last page with zeros when a read ends at the end of the
 * file. When it learns of a larger size, it first reports that size and only then drops the page (fs/fuse/inode.c,
 * fuse_change_attributes_i), so a read in between would return the zeros as data. Therefore larger sizes are withheld from the
 * kernel until the page is dropped. Guarded by the lock of the file's {@link FileState}.
 */
public final class ZeroFilledTail {
    private static final long PAGE_BYTES = MemoryPages.BYTES;
    private static final long NONE = Long.MAX_VALUE;
    /** Limit for withholding a size. Dropping a page takes long while it is being read from slow nodes. */
    public static final long WITHHOLD_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private long from = NONE;
    private long to;
    private final List<Leaving> leaving = new ArrayList<>(1);
    private boolean reportedLess;

    /** Zeros whose pages are being dropped. */
    public static final class Leaving {
        private final Span pages;
        private final CompletableFuture<Void> gone = new CompletableFuture<>();
        private final long sinceNanos;
        /** The largest size that may be reported to the kernel meanwhile. */
        private long limit;

        private Leaving(long from, long to, long nowNanos) {
            long start = from / PAGE_BYTES * PAGE_BYTES;
            this.pages = new Span(start, to - start);
            this.limit = from;
            this.sinceNanos = nowNanos;
        }

        /** The pages that contain the zeros. */
        public Span pages() {
            return pages;
        }

        /** Completes when they are dropped. */
        public CompletableFuture<Void> gone() {
            return gone;
        }
    }

    /**
     * Records a read up to {@code wanted} that ended at {@code end}, the end of the file: the kernel fills the rest with zeros.
     */
    void made(long end, long wanted) {
        from = Math.min(from, end);
        to = Math.max(to, wanted);
    }

    /**
     * Records that a local program has extended the file to {@code end}, and that the kernel knows this size. Its pages before
     * that are valid: they hold the program's data, or zeros of a hole.
     */
    public void extendedHere(long end) {
        if (from < end) {
            from = end < to ? end : NONE;
        }
        leaving.forEach(those -> those.limit = Math.max(those.limit, end));
    }

    /**
     * Starts to drop the zeros before {@code size}; null when there are none. The caller drops the pages and then calls {@link
     * #left}.
     */
    @Nullable
    public Leaving leave(long size, long nowNanos) {
        if (from >= size) {
            return null;
        }
        Leaving now = new Leaving(from, to, nowNanos);
        leaving.add(now);
        from = NONE;
        to = 0;
        return now;
    }

    /** Ends {@link #leave}. Returns whether the kernel was given a smaller size than the actual one meanwhile. */
    public boolean left(Leaving those) {
        leaving.remove(those);
        boolean reported = reportedLess;
        reportedLess &= !leaving.isEmpty();
        return reported;
    }

    /** The size to report to the kernel for a file of this size. Call {@link #leave} first. */
    public long reportableSize(long size, long nowNanos) {
        long reportable = size;
        for (Leaving those : leaving) {
            if (nowNanos - those.sinceNanos < WITHHOLD_NANOS_MAX) {
                reportable = Math.min(reportable, those.limit);
            }
        }
        reportedLess |= reportable < size;
        return reportable;
    }

    /** Completes when all pages that are being dropped now are gone. */
    public CompletableFuture<Void> allGone() {
        if (leaving.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.allOf(leaving.stream().map(Leaving::gone).toArray(CompletableFuture[]::new));
    }
}
