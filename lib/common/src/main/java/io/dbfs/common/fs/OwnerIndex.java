package io.dbfs.common.fs;

import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a user's files without a directory traversal. Thread-safe. Methods block within the operation timeout, check no
 * permissions, and fail with EBUSY while the names of an earlier release are still being indexed.
 */
public interface OwnerIndex {
    /**
     * Returns up to 1,000 names of a user's files. A name that exists throughout a listing is returned exactly once.
     *
     * @param after the previous page's {@link Page#next}; empty for the first page
     */
    Page list(int uid, Optional<Position> after);

    /** Locates up to 1,000 existing files or directories and their ancestors. Some ancestors may be omitted. */
    List<Place> places(Set<InodeId> inodes);

    /**
     * A part of a listing.
     *
     * @param next where the next page begins; empty if this is the last one
     */
    record Page(List<Owned> names, Optional<Position> next) {
        public Page {
            names = List.copyOf(names);
        }
    }

    /** A name of an inode. */
    record Owned(InodeId directory, Name name, Attributes attributes) {}

    /** Where a page ends, and the highest inode number that its listing includes. */
    record Position(long inode, long directory, long cookie, long lastInode) {}

    /**
     * The location of a file or directory, given by one of its names.
     *
     * @param parent the directory that has its name
     * @param name empty for the root
     */
    record Place(Attributes inode, InodeId parent, Optional<Name> name) {}
}
