package io.dbfs.client.file;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.kept.KeptRecord;
import io.dbfs.common.kept.KeptStore;
import io.dbfs.common.kept.RecordKind;
import org.jspecify.annotations.Nullable;

/**
 * Write-back errors of a file. Each handle that was open when an error occurred reports it once, at its next write, fsync or
 * flush. Thread-safe.
 */
public final class WriteErrors {
    private long count;
    private @Nullable FsException last;
    private final KeptStore store;
    private final InodeId inode;

    /** The last error. Which handles have reported it is not kept, so each of them reports it once more after a takeover. */
    private KeptRecord record = KeptRecord.NONE;

    public WriteErrors(KeptStore store, InodeId inode) {
        this.store = store;
        this.inode = inode;
    }

    /** The number of errors that a handle has reported or need not report. */
    public static final class Cursor {
        private long reported;
    }

    public synchronized void add(FsException error) {
        count++;
        last = error;
        KeptRecord replaced = record;
        record = store.add(RecordKind.WRITE_ERROR, inode.value(), error.errno().code());
        replaced.release();
    }

    /** Adopts the last error of an earlier daemon. Must precede {@link #cursorOfInherited}. */
    public synchronized void restore(KeptRecord inherited) {
        count++;
        last = new FsException(
                Errno.ofCode((int) inherited.key()).orElse(Errno.EIO),
                "write-back of " + inode + " failed in an earlier daemon");
        record = inherited;
    }

    /** A cursor for a handle of an earlier daemon; {@code openedAt} is the order of its record. */
    public synchronized Cursor cursorOfInherited(long openedAt) {
        return openedAt < record.order() ? new Cursor() : cursor();
    }

    /** Called when the file has no handles any more. */
    public synchronized void close() {
        record.release();
        record = KeptRecord.NONE;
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

    /** A cursor for a new handle. */
    public synchronized Cursor cursor() {
        Cursor cursor = new Cursor();
        cursor.reported = count;
        return cursor;
    }

    /** Throws the last error if this handle has not reported it yet. */
    public synchronized void check(Cursor cursor) {
        if (last != null && cursor.reported < count) {
            cursor.reported = count;
            throw last;
        }
    }
}
