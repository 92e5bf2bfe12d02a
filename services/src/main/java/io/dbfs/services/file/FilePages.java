package io.dbfs.services.file;

import io.dbfs.common.InodeId;
import java.util.List;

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
}
