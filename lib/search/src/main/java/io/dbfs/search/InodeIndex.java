package io.dbfs.search;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Data that is derived from the current state of inodes, and that an {@link IndexFeed} keeps up to date. Indexing an inode may be
 * repeated, and the order of inodes does not matter. These methods are called by one thread.
 */
interface InodeIndex extends Closeable {
    /** Writes these inodes, at most {@link ClusterContents#FILES_MAX}, and removes those that no longer exist. */
    void index(Collection<Long> inodes) throws IOException;

    /** Writes the next inodes after an ID. Returns the last one, or empty if there are none. */
    Optional<Long> indexAfter(long inode) throws IOException;

    /** Returns files that were indexed while their cluster did not answer. Thread-safe. */
    List<Long> unsized(int cluster, int limit) throws IOException;

    /** Returns inodes that have to be indexed again although no change log names them. */
    default List<Long> outdated() {
        return List.of();
    }

    /** Makes what was written visible to queries. */
    void refresh() throws IOException;

    /** Removes everything. */
    void clear() throws IOException;

    /** Records the positions in the change logs up to which everything has been written. */
    void commit(Map<String, String> positions) throws IOException;

    /** Returns the positions of the last commit; empty for a new index. */
    Map<String, String> committed();
}
