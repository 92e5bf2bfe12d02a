package io.dbfs.client.connection;

import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.DirectoryPlace;
import io.dbfs.client.model.FilesystemUsage;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.client.model.OwnedPage;
import io.dbfs.client.model.SortedNames;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.OwnerIndex.Position;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Client for the supernode's namespace. Every method blocks until the reply or the operation timeout, and throws {@link
 * io.dbfs.common.FsException}: the server's errno, or ETIMEDOUT when no leader replied in time. Thread-safe.
 */
public interface NamesClient {
    /** Applies a command exactly once for the intent of the caller, however often it is sent. */
    NameOutcome execute(Caller caller, NameCommand command);

    /**
     * Returns the fsync(2) action for a handle that is being opened. The action waits until all earlier commands are
     * durable, which takes no time without directory leases. It fails once with EIO if a change of this inode was lost,
     * unless the loss was reported before this handle was opened.
     */
    default Runnable syncOf(InodeId inode) {
        return () -> {};
    }

    /**
     * Begins to make the creation of a file durable in the background, if that is safe before its contents are stored. An fsync(2) then
     * waits for the name and the contents at the same time.
     */
    default void beginSync(InodeId file) {}

    /** Commits the changes made under the mount's directory leases, if it has any, and gives the leases back. */
    default void returnLeases() {}

    /** As {@link #syncOf}, for a handle that an earlier daemon has opened; {@code openedAt} is the order of its record. */
    default Runnable syncOfInherited(InodeId inode, long openedAt) {
        return syncOf(inode);
    }

    Identity lookup(Caller caller, InodeId parent, Name name);

    /** The parent of a directory. */
    Identity lookupParent(Caller caller, InodeId directory);

    /** Fetches up to 1000 inodes in order, omitting those that do not exist. */
    List<Identity> getInodes(List<InodeId> inodes);

    /** The target of a symlink. */
    byte[] readLink(Caller caller, InodeId inode);

    /** At most {@code limit} (1 to 1000) entries after a cookie, with their identities; 0 for the start. */
    DirectoryPage readDirectory(Caller caller, InodeId directory, long afterCookie, int limit);

    /**
     * Reads entries without their identities, and subscribes this mount to the directory. The supernode acknowledges
     * the next name that another mount creates there only after this mount has applied the invalidation.
     *
     * @param subscriber the session that receives invalidations
     */
    DirectoryPage readNames(InodeId directory, long afterCookie, int limit, long subscriber);

    byte[] getXattr(Caller caller, InodeId inode, byte[] name);

    List<byte[]> listXattrs(Caller caller, InodeId inode);

    /** All extended attributes of an inode, with their values. */
    Map<String, byte[]> xattrs(InodeId inode);

    /** As {@link io.dbfs.common.fs.ObjectAccess#readSorted}. */
    SortedNames readSorted(InodeId directory, byte[] from, int limit, List<String> xattrNames);

    /** Whether {@link io.dbfs.common.fs.ObjectAccess#removePlainDirectory} would find no settings. */
    boolean isPlain(Caller caller, InodeId directory);

    FilesystemUsage statFilesystem();

    /** Lists the names of a user's inodes; see {@link io.dbfs.common.fs.OwnerIndex#list}. */
    OwnedPage listOwned(int uid, Optional<Position> after);

    /** Returns the parents and names of directories; see {@link io.dbfs.common.fs.OwnerIndex#places}. */
    List<DirectoryPlace> places(Set<InodeId> directories);
}
