package io.dbfs.common.fs;

import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import java.util.Optional;

/** Receives directory entries until its buffer is full. */
@FunctionalInterface
public interface DirectorySink {
    /**
     * Offers one entry.
     *
     * @param name the entry's name; a byte array because it may be "." or ".."
     * @param cookie position to continue from after this entry
     * @param entry the inode's attributes, if available without another request
     * @return false if the entry did not fit: it was not taken, and no further one will be
     */
    boolean offer(byte[] name, InodeId inode, InodeType type, long cookie, Optional<FileSystem.Entry> entry);

    /**
     * Whether the sink uses attributes. Each entry offered with attributes and taken, except "." and "..", then counts one
     * reference, as a lookup does, until {@link FileSystem#forget}.
     */
    default boolean wantsEntries() {
        return false;
    }

    /** Returns the end of the listing if the reader keeps it across handles. By default, the handle keeps it. */
    default Optional<ListingEnd> end() {
        return Optional.empty();
    }
}
