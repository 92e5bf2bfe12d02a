package io.dbfs.common.fs;

import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operations that object storage needs from a {@link FileSystem} beyond POSIX: sorted listings, conditional
 * changes, and fewer round trips. Permissions are not checked. Thread-safe; methods block within the operation timeout.
 */
public interface ObjectAccess {
    /** The extended attribute in which S3 endpoints describe a file or directory. */
    String RECORD_XATTR = "trusted.dbfs.s3";

    /** On an implicit directory: it stayed when its last key was deleted. */
    String EMPTIED_XATTR = "trusted.dbfs.s3.emptied";

    /** On a part of a multipart upload: the directory that it is charged to, as an inode number of eight big-endian bytes. */
    String CHARGED_XATTR = "trusted.dbfs.s3.charged";

    /**
     * Reads a directory in the order of keys. The key of an entry is its name, followed by '/' for a directory. The cost does not depend
     * on the size of the directory.
     *
     * @param from the first key to return, which need not exist
     * @param limit 1 to 1000; a page may be shorter without being the last, but then it is not empty
     * @param xattrNames the extended attributes to return with each entry, at most 4
     */
    SortedPage readSorted(InodeId directory, byte[] from, int limit, List<String> xattrNames);

    /** Returns all extended attributes of an inode at one moment. Their names are decoded as UTF-8. */
    Map<String, byte[]> xattrs(InodeId inode);

    /**
     * As {@link FileSystem#createUnnamed} for reading and writing, in the cluster of the regular file {@code neighbour}, so that
     * {@link FileSystem#copyRange} can clone it. The policy of the directory takes precedence, in which case cloning fails with EXDEV.
     */
    FileSystem.Created createUnnamedBeside(Caller caller, InodeId parent, int mode, InodeId neighbour);

    /** As {@link #createUnnamedBeside}, for a file that will replace another and keeps its replica count. */
    FileSystem.Created createReplacement(
            Caller caller, InodeId parent, int mode, Optional<InodeId> neighbour, InodeId replaced);

    /**
     * Creates a directory of root in {@link InodeId#TRANSFERS}, with the replica and mirror policies of {@code destination}. Fails with
     * EOPNOTSUPP until the upgrade to release 0.4 is finalized.
     */
    FileSystem.Entry makeStagingDirectory(Name name, int mode, InodeId destination);

    /** Renames a file onto another; fails with ESTALE, atomically, unless the new name leads to {@code expected}. */
    void replace(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, InodeId expected);

    /** Removes a name; fails with ESTALE, atomically, if it leads to another inode than {@code expected}. */
    void unlink(Caller caller, InodeId parent, Name name, InodeId expected);

    /**
     * Removes an empty directory. Fails with ENOTEMPTY also if it has settings that it would not get back if the caller created it again,
     * if it was put as an object, or if the supernode is too old to tell. The check is atomic once the upgrade to release 0.4 is finalized.
     */
    void removePlainDirectory(Caller caller, InodeId parent, Name name, InodeId directory);

    /** Announces that a handle will not be read from this offset on, so that nothing beyond it is prefetched. */
    void limitReadAhead(HandleId handle, long end);

    /**
     * Entries in the order of their keys; {@code end} is set on the last page.
     *
     * @param lastCookie entries that are added later have higher cookies; 0 if cookies are not reported
     * @param directoryEntries the number of entries in the whole directory, if cookies are reported
     */
    record SortedPage(List<SortedEntry> entries, boolean end, long lastCookie, long directoryEntries) {}

    /**
     * An entry of a directory.
     *
     * @param contentsVersion see {@link FileSystem#contentsVersion}; 0 for anything but a regular file
     * @param xattrValues one for each requested name; empty if the inode has no such attribute
     * @param cookie its position in the order of creation, which a replacement keeps; 0 if cookies are not reported
     */
    record SortedEntry(Name name, Attributes attributes, long contentsVersion, List<byte[]> xattrValues, long cookie) {}
}
