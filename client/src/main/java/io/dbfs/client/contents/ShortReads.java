package io.dbfs.client.contents;

import io.dbfs.natives.MemoryPages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides which reads into the kernel's pages may return less than requested. The kernel fills the rest with zeros, and
 * shortens the file's cached size accordingly only if nothing else about the file reached it since it sent the read
 * (fs/fuse/file.c, fuse_read_update_size): no invalidation, attributes or other short read. Otherwise it keeps the old
 * size, and a program that reads up to it gets zeros that were never written.
 *
 * <p>So a short read of a file that another mount has truncated is refused once. The kernel then drops its read-ahead,
 * and reads only the page that a program waits for again. That read was sent after the change was known, so it may be
 * short. The pages of a refused read stay locked until the reply, so a read of one of them must be a later one. No page
 * is refused twice in a row, even if the file changes again, because the program would then get the error. Guarded by
 * the lock of the file's {@link FileState}.
 */
public final class ShortReads {
    private static final long PAGE_BYTES = MemoryPages.BYTES;
    /**
     * Limit of refused reads, enough for the read-ahead of several programs. The oldest is forgotten first, and may then be
     * refused again.
     */
    static final int REFUSED_MAX = 64;
    /** The kernel repeats a read that a program waits for within this time, even on a busy host. */
    static final long REREAD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<Refused> refused = new ArrayList<>();
    /** The upper bound of the file's end that the kernel knows, and the remote change it belongs to. */
    private long shownEnd = Long.MAX_VALUE;

    private int shownChanges;

    /** A read of [from, to). */
    public record Read(long from, long to) {}

    /**
     * A refused read.
     *
     * @param read the part that was not repeated yet
     * @param changes number of remote changes at the refusal
     * @param pause the period without notices in which it was refused
     * @param nanos time of the refusal
     */
    private record Refused(Read read, int changes, long pause, long nanos) {
        boolean holds(long offset) {
            return read.from <= offset && offset < read.to;
        }

        /** Whether this repeats a refused page, as opposed to new read-ahead. */
        boolean isReread(Read again, int nowChanges, long nowNanos) {
            return again.to - again.from <= PAGE_BYTES && (nowChanges == changes || nowNanos - nanos < REREAD_NANOS);
        }

        /** A part that remains after another was repeated. The program that waited has its page, so this counts as read-ahead. */
        Refused rest(long from, long to) {
            return new Refused(new Read(from, to), changes, pause, nanos - REREAD_NANOS);
        }
    }

    /**
     * Whether a read that ends at the file's end {@code end} is normal for a file of that size.
     *
     * @param contested the file was changed remotely a moment ago, or since the read arrived
     */
    static boolean isOrdinary(Read read, long end, boolean contested) {
        return !contested && !isBeyond(read, end);
    }

    /** Whether a read includes whole pages after the end of the file, so that the kernel must have assumed a larger size. */
    static boolean isBeyond(Read read, long end) {
        return read.to > (end + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
    }

    /**
     * Called when a read arrives. Returns whether it repeats a refused read. This is decided on arrival, because the servers can
     * take any time to answer it.
     *
     * @param changes number of remote changes
     * @param pause the current period without notices about the file; 0 if there is none
     */
    boolean arrives(Read read, int changes, long pause, long nowNanos) {
        for (int i = 0; i < refused.size(); i++) {
            Refused before = refused.get(i);
            if (before.holds(read.from) && (before.pause == pause || before.isReread(read, changes, nowNanos))) {
                refused.remove(i);
                if (read.to < before.read.to) {
                    refused.add(i, before.rest(read.to, before.read.to));
                }
                if (before.read.from < read.from) {
                    refused.add(i, before.rest(before.read.from, read.from));
                }
                forgetExcess();
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a read that repeats a refused one, or is not {@linkplain #isOrdinary ordinary}, may end at {@code end}.
     *
     * @param changes number of remote changes
     * @param repeats the result of {@link #arrives}
     */
    boolean admits(Read read, long end, int changes, boolean repeats) {
        if (shownChanges == changes && shownEnd <= end) {
            return true;
        }
        if (repeats) {
            shownEnd = end;
            shownChanges = changes;
            return true;
        }
        // If the kernel has no smaller size to learn, a refusal would only replace its read-ahead with reads of
        // single pages, which cannot be refused.
        return shownEnd <= end && !isBeyond(read, end);
    }

    /** Records a refused read. */
    void refuse(Read read, int changes, long pause, long nowNanos) {
        refused.removeIf(before ->
                before.pause != pause && before.changes != changes && nowNanos - before.nanos >= REREAD_NANOS);
        refused.add(new Refused(read, changes, pause, nowNanos));
        forgetExcess();
    }

    private void forgetExcess() {
        if (refused.size() > REFUSED_MAX) {
            refused.removeFirst();
        }
    }

    /** Records a size that is being reported to the kernel. */
    void shown(long size) {
        shownEnd = Math.max(shownEnd, size);
    }

    /** Records that a local program has extended the file, and that the kernel knows the new size. */
    public void extendedHere() {
        shownEnd = Long.MAX_VALUE;
    }
}
