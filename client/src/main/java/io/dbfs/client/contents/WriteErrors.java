package io.dbfs.client.contents;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.RecordKind;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The losses of a file's written data, which are reported as Linux reports write-back errors (errseq). Only an fsync consumes an
 * error, because programs and their child processes often ignore the result of close. Thread-safe.
 */
public final class WriteErrors {
    /** This bit is set in the key of the record, above the errno, when an fsync has reported the error. */
    private static final long SEEN = 1L << Integer.SIZE;

    private final UnseenErrors unseen;
    private final InodeId inode;
    private long count;
    private @Nullable FsException last;
    private boolean seen = true;
    /** The directories whose sync has reported the last error. */
    private Set<InodeId> reportedTo = Set.of();
    /** The last error. Which handles have reported it is not kept, so each of them reports it once more after a takeover. */
    private KeptRecord record = KeptRecord.NONE;

    WriteErrors(UnseenErrors unseen, InodeId inode) {
        this.unseen = unseen;
        this.inode = inode;
    }

    /** The numbers of errors that the calls on one handle need not report. */
    public static final class Cursor {
        private long atOpen;
        private long atWrite;
        private long atClose;
        private long atSync;

        private void moveTo(long count) {
            atWrite = count;
            atClose = count;
            atSync = count;
        }
    }

    public synchronized void add(FsException error) {
        KeptRecord replaced = record;
        add(
                error,
                unseen.store()
                        .add(
                                RecordKind.WRITE_ERROR,
                                inode.value(),
                                error.errno().code()));
        replaced.release();
    }

    private void add(FsException error, KeptRecord kept) {
        count++;
        last = error;
        record = kept;
        seen = false;
        reportedTo = new HashSet<>();
        unseen.add(inode, this, error);
    }

    /** Adopts the last error of an earlier daemon. Must precede {@link #cursorOfInherited}. */
    public synchronized void restore(KeptRecord inherited) {
        Errno errno = Errno.ofCode((int) inherited.key()).orElse(Errno.EIO);
        add(new FsException(errno, "write-back of " + inode + " failed in an earlier daemon"), inherited);
        if ((inherited.key() & SEEN) != 0) {
            markSeen();
        }
    }

    /** A cursor for a handle of an earlier daemon; {@code openedAt} is the order of its record. */
    public synchronized Cursor cursorOfInherited(long openedAt) {
        return openedAt < record.order() ? new Cursor() : cursor();
    }

    /** Hides the last error from later openers, because an fsync has reported it or the file's contents are gone. */
    public synchronized void markSeen() {
        if (!seen && last != null) {
            seen = true;
            record.setKey(last.errno().code() | SEEN);
            unseen.remove(inode, this);
        }
    }

    /** Called when the file has no handles any more. An unseen error stays for the next opener. */
    public synchronized void close() {
        if (!unseen.inodes().contains(inode)) {
            record.release();
            record = KeptRecord.NONE;
        }
    }

    /** Number of errors so far. */
    public synchronized long count() {
        return count;
    }

    /** Throws the last error if there were more than {@code known}, even if it was reported already. */
    synchronized void requireNoneSince(long known) {
        if (last != null && known < count) {
            throw last;
        }
    }

    /** Returns a cursor for a new handle, whose first fsync reports an error that no fsync has seen. */
    public synchronized Cursor cursor() {
        Cursor cursor = new Cursor();
        cursor.moveTo(count);
        cursor.atOpen = count;
        cursor.atSync = seen ? count : count - 1;
        return cursor;
    }

    /** Returns whether data was lost since the handle was opened, even if that was reported already. */
    public synchronized boolean anySinceOpen(Cursor cursor) {
        return cursor.atOpen < count;
    }

    /** Fails the first write after an error. */
    public synchronized void reportToWrite(Cursor cursor) {
        long known = cursor.atWrite;
        cursor.atWrite = count;
        requireNoneSince(known);
    }

    /** Fails every close of a handle that was open during an error, until its fsync has reported that. */
    public synchronized void reportToClose(Cursor cursor) {
        requireNoneSince(cursor.atClose);
    }

    /** Fails the first fsync of each handle after an error. */
    public synchronized void reportToSync(Cursor cursor) {
        long known = cursor.atSync;
        cursor.moveTo(count);
        markSeen();
        requireNoneSince(known);
    }

    /** Fails the first sync of each directory above the file after an error. */
    public synchronized void reportToDirectory(InodeId directory) {
        if (last != null && reportedTo.add(directory)) {
            throw last;
        }
    }

    /** Returns whether {@link #reportToDirectory} would fail. */
    public synchronized boolean isDueFor(InodeId directory) {
        return last != null && !reportedTo.contains(directory);
    }
}
