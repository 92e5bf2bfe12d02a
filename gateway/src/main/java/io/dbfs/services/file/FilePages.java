package io.dbfs.services.file;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.util.List;
import java.util.function.Supplier;

/** A listing in pages. Used by one thread at a time. */
public interface FilePages extends AutoCloseable {
    /** A page ends with the entry at which its paths and link targets reach this size. */
    int PAGE_BYTES = 1 << 20;

    /** The directory that is listed. */
    InodeId top();

    /** Up to 1,000 entries; empty at the end. */
    List<FileEntry> next();

    /** Whether it is known that the next page is empty. */
    default boolean isComplete() {
        return false;
    }

    @Override
    void close();

    /** Returns the highest cursor of a listing that can be continued, once a page has been read; otherwise 0. */
    default long endCursor() {
        return 0;
    }

    /**
     * Adds an entry to a page and returns its variable bytes. An entry that was deleted before it could be described is skipped,
     * because a client would take ENOENT to mean that the whole directory is missing.
     */
    static long addUnlessDeleted(List<FileEntry> page, Supplier<FileEntry> description) {
        try {
            FileEntry entry = description.get();
            page.add(entry);
            return entry.variableBytes();
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT) {
                return 0;
            }
            throw e;
        }
    }
}
