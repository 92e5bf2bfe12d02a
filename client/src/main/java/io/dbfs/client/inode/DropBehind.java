package io.dbfs.client.inode;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.coherence.Span;
import java.util.Optional;

/**
 * Drop-behind for long sequential writes through one descriptor: returns ranges that the kernel can drop from its page cache.
 * Such data is rarely read back soon, reusing pages is much cheaper than allocating new ones, and other cached data stays.
 * Shorter files stay cached. Thread-safe.
 */
public final class DropBehind {
    /** Sequential writes up to this length stay cached completely. */
    static final long KEPT_BYTES = 32L << 20;
    /** Size of a dropped range. Small enough that its pages are still in the CPU's caches and per-CPU lists. */
    static final long STEP_BYTES = 8L << 20;

    @GuardedBy("this")
    private long start;

    @GuardedBy("this")
    private long end;

    @GuardedBy("this")
    private long dropped;

    /** Records a write. Returns the range to drop now, if any. */
    public synchronized Optional<Span> wrote(long offset, int count) {
        if (offset != end) {
            start = offset;
            dropped = offset;
        }
        end = offset + count;
        if (end - start <= KEPT_BYTES || end - dropped < STEP_BYTES) {
            return Optional.empty();
        }
        Span span = new Span(dropped, end - dropped);
        dropped = end;
        return Optional.of(span);
    }
}
