package io.dbfs.services.file;

import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Created;
import io.dbfs.common.fs.FileSystem.FileRange;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.HandleId;
import io.dbfs.services.path.SnapshotInodeNumbers;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** An open file of the filesystem's port. Used by one thread at a time. */
class FileAccess implements AutoCloseable {
    private static final int READ_WRITE = 02;
    private static final int READ_ONLY = 0;
    private static final int APPEND = 02000;

    private final FileSystem fileSystem;
    private final InodeId inode;
    private final HandleId handle;
    private Runnable atClose = () -> {};

    private FileAccess(FileSystem fileSystem, InodeId inode, HandleId handle) {
        this.fileSystem = fileSystem;
        this.inode = inode;
        this.handle = handle;
    }

    /** The same open file; one of the two is closed. */
    FileAccess(FileAccess same) {
        this(same.fileSystem, same.inode, same.handle);
    }

    static FileAccess toRead(FileSystem fileSystem, InodeId inode) {
        return new FileAccess(
                fileSystem,
                inode,
                fileSystem.open(Caller.ROOT, inode, READ_ONLY).handle());
    }

    static FileAccess toWrite(FileSystem fileSystem, InodeId inode) {
        return new FileAccess(
                fileSystem,
                inode,
                fileSystem.open(Caller.ROOT, inode, READ_WRITE).handle());
    }

    /** Each write goes to the end of the file. */
    static FileAccess toAppend(FileSystem fileSystem, InodeId inode) {
        return new FileAccess(
                fileSystem,
                inode,
                fileSystem.open(Caller.ROOT, inode, READ_WRITE | APPEND).handle());
    }

    /** A new file without a name, which inherits group and access list from the directory. It is deleted unless it is linked. */
    static FileAccess unnamed(FileSystem fileSystem, Caller owner, InodeId directory, int mode) {
        Created created = fileSystem.createUnnamed(owner, directory, mode, READ_WRITE);
        return new FileAccess(
                fileSystem,
                created.entry().attributes().inode(),
                created.opened().handle());
    }

    /** Runs a task when the file is closed. */
    void atClose(Runnable task) {
        atClose = task;
    }

    InodeId inode() {
        return inode;
    }

    Attributes attributes() {
        return fileSystem.getAttributes(Caller.ROOT, inode, Optional.of(handle));
    }

    Attributes attributesForClient() {
        return SnapshotInodeNumbers.forClient(fileSystem, attributes());
    }

    /** The version of the contents, see {@link FileSystem#contentsVersion}. */
    long version() {
        return fileSystem.contentsVersion(handle);
    }

    /** Reads until {@code target} is full or the file ends; returns the number of bytes. */
    int read(long offset, ByteBuffer target) {
        int read = fileSystem.read(inode, handle, offset, target);
        fileSystem.readAnswered(inode);
        return read;
    }

    void write(long offset, ByteBuffer source) {
        fileSystem.write(Caller.ROOT, inode, handle, offset, source);
    }

    /**
     * Locks the file (flock(2)) until it is closed. The lock ends too when nothing is heard of this process for the clusters' lock_lease.
     *
     * @return false if it is locked, also by another open file of this process
     */
    boolean lock() {
        LockOwner owner = new LockOwner(inode, handle, handle.value());
        Lock whole = new Lock(true, true, 0, Long.MAX_VALUE, 0);
        try {
            fileSystem.lock(owner, whole, false).ask().join();
            return true;
        } catch (CompletionException e) {
            throw e.getCause() instanceof FsException failure ? failure : e;
        } catch (FsException e) {
            if (e.errno() == Errno.EAGAIN) {
                return false;
            }
            throw e;
        }
    }

    /** Takes over the first bytes of another file without copying them; false if the two are in different clusters. */
    boolean shares(FileAccess other, long bytes) {
        FileRange from = new FileRange(other.inode, other.handle, 0);
        FileRange to = new FileRange(inode, handle, 0);
        try {
            return bytes == 0 || fileSystem.copyRange(Caller.ROOT, from, to, bytes) == bytes;
        } catch (FsException e) {
            if (e.errno() == Errno.EXDEV) {
                return false;
            }
            throw e;
        }
    }

    /** Passes on what is kept back. */
    void flush() {
        // Nothing is.
    }

    /** Returns when everything written is on the disks of the nodes. */
    void sync() {
        fileSystem.fsync(inode, handle, false);
    }

    /** Errors of writes are reported by {@link #sync}; closing without it gives written bytes up, or leaves them to the background. */
    @Override
    public void close() {
        fileSystem.release(inode, handle);
        atClose.run();
    }
}
