package io.dbfs.common.fs;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * A filesystem at the level of the kernel's VFS: inodes, handles, and names as bytes. Adapters only translate kernel requests
 * into these calls.
 *
 * <p>All methods are thread-safe. Every expected failure is an {@link io.dbfs.common.FsException}; any other exception is a bug,
 * which the adapter logs and reports as EIO. Waits for servers end with the mount's operation timeout, except on a hard mount.
 * The kernel checks permissions ({@code default_permissions}) unless {@link #checksPermissions}.
 *
 * <p>After a takeover, the requests that had no reply are served again. An operation whose effects must not be repeated
 * therefore takes a {@link Caller}, which carries the request's {@link io.dbfs.common.takeover.Intent}. That interface
 * lists the rules for a new operation.
 */
public interface FileSystem extends AutoCloseable {
    /** The directory to mount. */
    default InodeId root() {
        return InodeId.ROOT;
    }

    /** Whether the filesystem checks permissions itself, because its user IDs differ from the kernel's. */
    default boolean checksPermissions() {
        return false;
    }

    /** Whether the filesystem treats this caller as another user, and therefore clears set-id bits itself. */
    default boolean squashes(Caller caller) {
        return false;
    }

    /** Looks up a name; ENOENT if it does not exist. Each success counts one reference until {@link #forget}. */
    Entry lookup(Caller caller, InodeId parent, Name name);

    /**
     * Looks up an inode that the kernel has evicted, by its file handle (open_by_handle_at(2), NFS servers); ENOENT if its last
     * name is gone. Counts a reference as {@link #lookup} does.
     */
    Entry lookupSelf(Caller caller, InodeId inode);

    /** The parent directory; the root is its own parent. Counts a reference as {@link #lookup} does. */
    Entry lookupParent(Caller caller, InodeId directory);

    /** The kernel drops {@code lookups} references that it got from lookup, create, mknod, mkdir, symlink and link. */
    void forget(InodeId inode, long lookups);

    /**
     * How long the kernel may cache the attributes that {@link #getAttributes} or {@link #setAttributes} has just returned; 0:
     * not at all.
     */
    default long attributesValidNanos(InodeId inode) {
        return 1_000_000_000;
    }

    /** How long the kernel may cache the ENOENT that {@link #lookup} has just thrown for a name (a negative dentry). */
    default long missingValidNanos(InodeId parent, Name name) {
        return 0;
    }

    /** stat, or fstat if a handle is given, which also works after the last name is gone. */
    Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle);

    /** chmod, chown, truncate, utimensat, applied atomically. Returns the new attributes. */
    Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change);

    /** A symlink's target, 1 to 4095 bytes. */
    byte[] readLink(Caller caller, InodeId inode);

    /** mknod(2) of any type but directory and symlink; {@code mode} holds type and permission bits. */
    Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device);

    Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode);

    Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target);

    Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName);

    void unlink(Caller caller, InodeId parent, Name name);

    void removeDirectory(Caller caller, InodeId parent, Name name);

    void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode);

    /**
     * open(2) with O_CREAT of a name that the kernel has not cached: creates the file, or opens one that was created
     * concurrently.
     */
    Created create(Caller caller, InodeId parent, Name name, int mode, int flags);

    /**
     * open(2) with O_TMPFILE: an unnamed regular file that inherits group and default ACL from {@code parent}. {@link #link} can
     * name it unless {@code flags} contain O_EXCL; otherwise it is deleted with its last handle. ENOSYS if not supported.
     */
    default Created createUnnamed(Caller caller, InodeId parent, int mode, int flags) {
        throw new FsException(Errno.ENOSYS);
    }

    /** open(2) without O_CREAT; {@code flags} as in fcntl.h, O_TRUNC included. */
    Opened open(Caller caller, InodeId inode, int flags);

    /**
     * Reads into {@code target} until it is full or the file ends.
     *
     * @return the number of bytes read; less than requested only at the end of the file
     */
    int read(InodeId inode, HandleId handle, long offset, ByteBuffer target);

    /**
     * The version of an open file's contents, as {@link #open} or a later request has found it. It changes with the
     * contents, and data that is read between two calls that return the same version belongs to that version. It is a
     * {@linkplain io.dbfs.common.ContentsStamps stamp}, so it survives a failover, and can only be compared for
     * equality. If the handle may have read uncommitted data, each call returns a value that equals no other.
     */
    default long contentsVersion(HandleId handle) {
        throw new FsException(Errno.ENOSYS);
    }

    /** The reply to {@link #read} has been sent to the kernel. */
    default void readAnswered(InodeId inode) {}

    /**
     * Writes all of {@code source}; under O_APPEND at the end of the file, whatever {@code offset} says. Data may stay buffered
     * until {@link #flush} or {@link #fsync}, which report deferred errors.
     *
     * @param flags the flags of this write, as in open(2). They differ from those of the open after fcntl(F_SETFL), with
     *     pwritev2(2), and on a synchronous mount. Empty: those of the open
     */
    void write(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags);

    /** Writes with the flags that the handle was opened with. */
    default void write(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        write(caller, inode, handle, offset, source, OptionalInt.empty());
    }

    /**
     * Writes back dirty pages of shared mappings (mmap(2)) at {@code offset}, also under O_APPEND: the kernel may use any
     * writable handle of the inode. Only the intent of the caller is meaningful.
     */
    void writePages(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source);

    /** close(2) of one descriptor: makes all writes visible to every later open, on every mount. */
    void flush(InodeId inode, HandleId handle);

    /** Makes all writes durable. */
    void fsync(InodeId inode, HandleId handle, boolean dataOnly);

    /**
     * Announces the {@link #release} that follows the close of a handle's last descriptor. Called in the order in which the
     * kernel sent the requests, before any later one is handled ({@link RequestOrder}). Does not block.
     */
    default void closing(HandleId handle) {}

    /** The handle's last descriptor is closed. Never fails: {@link #flush} has reported errors. */
    void release(InodeId inode, HandleId handle);

    /** fallocate(2); {@code mode} holds FALLOC_FL_* bits. EOPNOTSUPP for unsupported modes. */
    void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length);

    /**
     * lseek(2) with SEEK_DATA or SEEK_HOLE: the first such offset at or after {@code offset}; the end of the file
     * counts as a hole. ENXIO beyond the end, and if no data follows. After ENOSYS the kernel treats every file as all data.
     */
    default long seek(InodeId inode, HandleId handle, long offset, Whence whence) {
        throw new FsException(Errno.ENOSYS);
    }

    /**
     * copy_file_range(2): copies at most {@code lengthBytes}. After ENOSYS the kernel always copies by reading and writing; after
     * EXDEV and EOPNOTSUPP it does so for this copy only.
     *
     * @return the number of bytes copied; 0 if the source ends before its offset
     */
    default long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
        throw new FsException(Errno.ENOSYS);
    }

    /**
     * The mount is ready and the kernel accepts cache invalidations. Called once, before any other call, by adapters that support
     * them.
     */
    default void attach(KernelCache cache) {}

    /**
     * The mount is ready, and requests are registered in the order in which the kernel sends them. Called as {@link
     * #attach(KernelCache)}.
     */
    default void attach(RequestOrder order) {}

    /** Whether the filesystem implements locks across all mounts; otherwise the kernel handles them locally. */
    default boolean keepsLocks() {
        return false;
    }

    /** fcntl(F_GETLK): the first lock that conflicts with {@code lock}; its {@code pid} is 0 if it is held on another host. */
    default Optional<Lock> testLock(LockOwner owner, Lock lock) {
        throw new FsException(Errno.ENOSYS);
    }

    /**
     * fcntl(F_SETLK), fcntl(F_SETLKW), flock(2): locks the range, replacing the owner's previous mode there. Once the lock is
     * held, reads return what its last holder wrote before releasing it.
     *
     * @param waits queue if the range is not free; otherwise EAGAIN. EDEADLK if an fcntl lock would deadlock
     * @return the lock, not requested yet; does not block
     */
    default PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
        throw new FsException(Errno.ENOSYS);
    }

    /** Unlocks the range of {@code lock}, after all earlier writes are visible on every mount. */
    default void unlock(LockOwner owner, Lock lock) {
        throw new FsException(Errno.ENOSYS);
    }

    /**
     * A descriptor of the owner is being closed, which releases all its fcntl locks on the file (POSIX, fcntl). Locks of the open
     * file description are released by {@link #release}. Does not block. From now on, a request that conflicts with these locks
     * waits for their release instead of being refused.
     *
     * @return releases the locks; must be run once, after {@link #flush}
     */
    default Runnable closingOwner(LockOwner owner) {
        return () -> {};
    }

    HandleId openDirectory(Caller caller, InodeId directory);

    /**
     * Passes the entries after {@code cookie} (0: from the start, "." and ".." included) to the sink until it takes no more. An
     * entry that exists throughout is returned exactly once, whatever is added and removed concurrently. Entries that are added
     * after the read at cookie 0 are left out; see {@link ListingEnd}.
     */
    void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink);

    void releaseDirectory(InodeId directory, HandleId handle);

    void fsyncDirectory(Caller caller, InodeId directory, HandleId handle, boolean dataOnly);

    /** syncfs(2): makes all writes durable, including those to closed files. */
    default void sync(Caller caller) {}

    Statistics statFilesystem(Caller caller, InodeId inode);

    /** Fails with EDQUOT if the quotas of a directory have no room for this many more bytes. Nothing is reserved. */
    default void requireRoom(InodeId directory, long bytes) {}

    default QuotaAccess quotas() {
        return QuotaAccess.NONE;
    }

    /**
     * ENODATA if there is no such attribute. The kernel requests "security.capability" before the first write to an
     * inode: if the answer is known, as for a new inode, it should cost no request.
     */
    byte[] getXattr(Caller caller, InodeId inode, byte[] name);

    List<byte[]> listXattrs(Caller caller, InodeId inode);

    void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode);

    void removeXattr(Caller caller, InodeId inode, byte[] name);

    /** Empties the caches of the whole mount. ENOTTY if it has none. */
    default void evictCaches() {
        throw new FsException(Errno.ENOTTY);
    }

    /** lsattr(1), for files and directories. ENOTTY if flags are not supported. */
    default InodeFlags getFlags(InodeId inode) {
        throw new FsException(Errno.ENOTTY);
    }

    /** chattr(1): sets the flags, which every mount enforces. The caller's permission has been checked. */
    default void setFlags(Caller caller, InodeId inode, InodeFlags flags) {
        throw new FsException(Errno.ENOTTY);
    }

    /** Finds what a user owns. ENOSYS if not supported. */
    default OwnerIndex owners() {
        throw new FsException(Errno.ENOSYS);
    }

    /** Returns the operations for object storage. ENOSYS if not supported. */
    default ObjectAccess objects() {
        throw new FsException(Errno.ENOSYS);
    }

    /** Returns the access to snapshots. ENOSYS if not supported. */
    default SnapshotAccess snapshots() {
        throw new FsException(Errno.ENOSYS);
    }

    /** Writes back all buffered data and closes the connections to the servers. No other call is running or follows. */
    @Override
    void close();

    /** An inode found by name, and how long the kernel may cache its name and attributes. */
    record Entry(Attributes attributes, long entryValidNanos, long attributesValidNanos) {}

    /**
     * An open file.
     *
     * @param keepCache the kernel may keep its cached pages: the contents have not changed since
     * @param directIo the kernel must not cache pages
     */
    record Opened(HandleId handle, boolean keepCache, boolean directIo) {}

    /** A file that was created and opened by one request. */
    record Created(Entry entry, Opened opened) {}

    /**
     * Owner of locks. {@code id} is the kernel's id of a process's file table (fcntl) or of an open file description (flock,
     * F_OFD_SETLK); {@code handle} is the open file of the request.
     */
    record LockOwner(InodeId inode, HandleId handle, long id) {}

    /**
     * A locked range of a file.
     *
     * @param flock a flock(2) lock, which does not conflict with fcntl(2) locks
     * @param end the last byte; {@link Long#MAX_VALUE}: up to any future end of the file
     * @param pid the process, 0 if unknown
     */
    record Lock(boolean flock, boolean exclusive, long start, long end, int pid) {}

    /** A lock request. Thread-safe. */
    interface PendingLock {
        /**
         * Sends the request; to be called once. Blocks, but not while another owner holds the lock.
         *
         * @return completes when the lock is held; fails with an {@link FsException}. Continuations may block
         * @throws FsException if the lock is refused at once
         */
        CompletableFuture<Void> ask(Caller caller);

        /** Cancels the wait: the future of {@link #ask} fails with EINTR unless the lock has been granted. Does not block. */
        void interrupt();

        /**
         * Drops the request because its process is dying: a lock that is still granted is released. The owner's id may be reused
         * from now on. Does not block; may be called at any time and more than once.
         */
        void abandon();
    }

    /** The start of a copy in an open file. */
    record FileRange(InodeId inode, HandleId handle, long offset) {}

    /** How rename handles an existing target (renameat2(2)). */
    enum RenameMode {
        REPLACE,
        /** RENAME_NOREPLACE: EEXIST. */
        NO_REPLACE,
        /** RENAME_EXCHANGE: both must exist and are swapped. */
        EXCHANGE,
        /** RENAME_WHITEOUT: as {@link #REPLACE}, and a new character device 0/0 takes the old name. */
        REPLACE_LEAVING_WHITEOUT,
        /** RENAME_NOREPLACE | RENAME_WHITEOUT. */
        NO_REPLACE_LEAVING_WHITEOUT;

        /** Whether an existing target fails with EEXIST. */
        public boolean keepsTarget() {
            return this == NO_REPLACE || this == NO_REPLACE_LEAVING_WHITEOUT;
        }

        /** Whether a whiteout takes the old name. */
        public boolean leavesWhiteout() {
            return this == REPLACE_LEAVING_WHITEOUT || this == NO_REPLACE_LEAVING_WHITEOUT;
        }
    }

    /** How setxattr(2) handles an existing value. */
    enum XattrMode {
        CREATE_OR_REPLACE,
        CREATE,
        REPLACE
    }

    /**
     * statvfs(3), in bytes.
     *
     * @param freeBytes what can still be written; less than the unused bytes if a quota is larger than the free space
     * @param inodes those in use
     */
    record Statistics(long totalBytes, long unusedBytes, long freeBytes, long inodes, long freeInodes) {
        /** Shown if only the disks limit the number of inodes. */
        private static final long PLENTY = 1L << 32;

        /** Statistics without a limit on inodes. */
        public Statistics(long totalBytes, long freeBytes, long inodes) {
            this(totalBytes, freeBytes, freeBytes, inodes, PLENTY);
        }
    }
}
