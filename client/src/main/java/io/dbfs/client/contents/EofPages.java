package io.dbfs.client.contents;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.coherence.NoticeGate;
import io.dbfs.common.InodeId;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the kernel's pages at the end of an open file; see {@link ZeroFilledTail} and {@link ShortReads}. Thread-safe: each
 * method is atomic with respect to those of the file's {@link FileState}.
 */
public final class EofPages {
    private final Object lock;

    @GuardedBy("lock")
    private final FileContents contents;

    @GuardedBy("lock")
    private final ZeroFilledTail zeros = new ZeroFilledTail();

    @GuardedBy("lock")
    private final ShortReads shortReads = new ShortReads();

    /** The largest size that was reported to the kernel since a short read has made it smaller. */
    @GuardedBy("lock")
    private long largestShown;

    private final InodeId inode;
    private final LongSupplier nanoTime;

    /**
     * A read into the kernel's pages, as it arrived.
     *
     * @param remoteChanges number of remote changes at that time
     * @param repeats whether it repeats a refused read
     */
    public record Arrival(ShortReads.Read read, int remoteChanges, boolean repeats) {}

    EofPages(Object lock, FileContents contents, InodeId inode, LongSupplier nanoTime) {
        this.lock = lock;
        this.contents = contents;
        this.inode = inode;
        this.nanoTime = nanoTime;
    }

    /**
     * Called when the kernel requests pages. If it repeats a refused read, the pause of the notices about the file is renewed,
     * because the read may be short and cannot be refused again.
     */
    public Arrival arrives(ShortReads.Read read, NoticeGate gate) {
        gate.reading(inode, read.to());
        synchronized (lock) {
            int changes = contents.remoteChanges();
            boolean repeats = shortReads.arrives(read, changes, gate.pause(inode), nanoTime.getAsLong());
            if (repeats) {
                long _ = gate.hold(inode, /* shrinks= */ false);
            }
            return new Arrival(read, changes, repeats);
        }
    }

    /**
     * Called after the kernel requested data up to {@code wanted} and the read ended at {@code end}.
     *
     * @param remoteChanges number of remote changes when the read began
     * @return whether the file still ends there; if not, the read must continue
     */
    public boolean endsAt(long end, long wanted, int remoteChanges) {
        synchronized (lock) {
            if (contents.size() > end || contents.remoteChanges() != remoteChanges) {
                return false;
            }
            zeros.made(end, wanted);
            return true;
        }
    }

    /**
     * Whether a read may return only the data before {@code end}. Notices about the file are then delayed until the kernel has
     * received this reply, or the next one.
     *
     * @param contested the file was changed remotely a moment ago
     */
    public boolean admitsShortRead(Arrival arrival, long end, boolean contested, NoticeGate gate) {
        ShortReads.Read read = arrival.read();
        synchronized (lock) {
            int now = contents.remoteChanges();
            if (!arrival.repeats() && ShortReads.isOrdinary(read, end, contested || now != arrival.remoteChanges())) {
                return true;
            }
            boolean shrinks = largestShown > end || ShortReads.isBeyond(read, end);
            boolean admitted = shortReads.admits(read, end, now, arrival.repeats());
            if (admitted) {
                gate.answering(inode, shrinks);
                largestShown = Math.min(largestShown, end);
            } else {
                shortReads.refuse(read, now, gate.hold(inode, shrinks), nanoTime.getAsLong());
            }
            return admitted;
        }
    }

    /** Records that a local program has extended the file to at least {@code end}, and that the kernel knows this size. */
    public void extendedHere(long end) {
        synchronized (lock) {
            zeros.extendedHere(end);
            shortReads.extendedHere();
        }
    }

    /** The size to report to the kernel for a file of this size. */
    public long reportableSize(long size) {
        synchronized (lock) {
            return zeros.reportableSize(size, nanoTime.getAsLong());
        }
    }

    /** Records a size that is being reported to the kernel. Returns whether it is larger than those before. */
    public boolean show(long size) {
        synchronized (lock) {
            boolean grows = size > largestShown;
            largestShown = Math.max(largestShown, size);
            shortReads.shown(size);
            return grows;
        }
    }

    /** See {@link ZeroFilledTail#leave}. */
    public ZeroFilledTail.@Nullable Leaving leave(long size) {
        synchronized (lock) {
            return zeros.leave(size, nanoTime.getAsLong());
        }
    }

    /** See {@link ZeroFilledTail#left}. */
    public boolean left(ZeroFilledTail.Leaving leaving) {
        synchronized (lock) {
            return zeros.left(leaving);
        }
    }

    /** See {@link ZeroFilledTail#allGone}. */
    public CompletableFuture<Void> allGone() {
        synchronized (lock) {
            return zeros.allGone();
        }
    }
}
