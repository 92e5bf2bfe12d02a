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

/** An open file of the filesystem. Used by one thread at a time. */
public class FileAccess implements AutoCloseable {
    private static final int READ_WRITE = 02;
    private static final int READ_ONLY = 0;
    private static final int APPEND = 02000;
    private static final int COPY_BYTES = 256 << 10;

    private final FileSystem fileSystem;
    private final InodeId inode;
    private final HandleId handle;
    /** The user whose memory budget and activity the file counts towards. Permissions have been checked. */
    private final Caller user;

    private Runnable atClose = () -> {};

    private FileAccess(FileSystem fileSystem, Caller user, InodeId inode, HandleId handle) {
        this.user = user;
        this.fileSystem = fileSystem;
        this.inode = inode;
        this.handle = handle;
    }

    /** Shares an open file. Only one of the two instances may be closed. */
    FileAccess(FileAccess same) {
        this(same.fileSystem, same.user, same.inode, same.handle);
    }

    public static FileAccess toRead(FileSystem fileSystem, Caller user, InodeId inode) {
        return new FileAccess(
                fileSystem, user, inode, fileSystem.open(user, inode, READ_ONLY).handle());
    }

    static FileAccess toWrite(FileSystem fileSystem, InodeId inode) {
        return new FileAccess(
                fileSystem,
                Caller.ROOT,
                inode,
                fileSystem.open(Caller.ROOT, inode, READ_WRITE).handle());
    }

    /** Each write goes to the end of the file. */
    static FileAccess toAppend(FileSystem fileSystem, InodeId inode) {
        return new FileAccess(
                fileSystem,
                Caller.ROOT,
                inode,
                fileSystem.open(Caller.ROOT, inode, READ_WRITE | APPEND).handle());
    }

    /** A new file without a name, which inherits group and access list from the directory. It is deleted unless it is linked. */
    public static FileAccess unnamed(FileSystem fileSystem, Caller owner, InodeId directory, int mode) {
        return of(fileSystem, owner, fileSystem.createUnnamed(owner, directory, mode, READ_WRITE));
    }

    /** As {@link #unnamed}, in the cluster of another file, so that it can share that file's bytes. */
    public static FileAccess unnamedBeside(
            FileSystem fileSystem, Caller owner, InodeId directory, int mode, InodeId neighbour) {
        return of(fileSystem, owner, fileSystem.objects().createUnnamedBeside(owner, directory, mode, neighbour));
    }

    /** As {@link #unnamedBeside}, with the replica count of the file that it will replace. */
    public static FileAccess replacing(
            FileSystem fileSystem,
            Caller owner,
            InodeId directory,
            int mode,
            Optional<InodeId> neighbour,
            InodeId replaced) {
        return of(
                fileSystem, owner, fileSystem.objects().createReplacement(owner, directory, mode, neighbour, replaced));
    }

    private static FileAccess of(FileSystem fileSystem, Caller owner, Created created) {
        return new FileAccess(
                fileSystem,
                owner,
                created.entry().attributes().inode(),
                created.opened().handle());
    }

    /** Runs a task when the file is closed. */
    void atClose(Runnable task) {
        atClose = task;
    }

    public InodeId inode() {
        return inode;
    }

    public Attributes attributes() {
        return fileSystem.getAttributes(Caller.ROOT, inode, Optional.of(handle));
    }

    Attributes attributesForClient() {
        return SnapshotInodeNumbers.forClient(fileSystem, attributes());
    }

    /** The version of the contents, see {@link FileSystem#contentsVersion}. */
    public long version() {
        return fileSystem.contentsVersion(handle);
    }

    /** Announces that nothing is read from this offset on. */
    public void limitReadAhead(long end) {
        fileSystem.objects().limitReadAhead(handle, end);
    }

    /** Reads until {@code target} is full or the file ends; returns the number of bytes. */
    public int read(long offset, ByteBuffer target) {
        int read = fileSystem.read(inode, handle, offset, target);
        fileSystem.readAnswered(inode);
        return read;
    }

    public void write(long offset, ByteBuffer source) {
        fileSystem.write(user, inode, handle, offset, source);
    }

    /**
     * Locks the file with flock(2) until it is closed. The lock also expires if this process is unreachable for the
     * cluster's {@code lock_lease}.
     *
     * @return false if the file is already locked, even by this process
     */
    boolean lock() {
        LockOwner owner = new LockOwner(inode, handle, handle.value());
        Lock whole = new Lock(/* flock= */ true, /* exclusive= */ true, 0, Long.MAX_VALUE, 0);
        try {
            fileSystem.lock(owner, whole, /* waits= */ false).ask(Caller.ROOT).join();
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

    /**
     * Gives this file a range of another. The two share the stored bytes, unless they are in different clusters.
     *
     * @throws FsException EIO if the source ends before the range does
     */
    public void copyFrom(FileAccess source, long sourceOffset, long offset, long bytes) {
        long done = 0;
        try {
            while (done < bytes) {
                Cancellation.check();
                FileRange from = new FileRange(source.inode, source.handle, sourceOffset + done);
                done += requireProgress(
                        fileSystem.copyRange(user, from, new FileRange(inode, handle, offset + done), bytes - done));
            }
        } catch (FsException e) {
            if (e.errno() != Errno.EXDEV) {
                throw e;
            }
            copyBytes(source, sourceOffset + done, offset + done, bytes - done);
        }
    }

    private void copyBytes(FileAccess source, long sourceOffset, long offset, long bytes) {
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(COPY_BYTES, bytes));
        for (long done = 0; done < bytes; ) {
            Cancellation.check();
            buffer.clear().limit((int) Math.min(buffer.capacity(), bytes - done));
            long read = requireProgress(source.read(sourceOffset + done, buffer));
            write(offset + done, buffer.flip());
            done += read;
        }
    }

    private static long requireProgress(long bytes) {
        if (bytes == 0) {
            throw new FsException(Errno.EIO, "the source of a copy is shorter than it was");
        }
        return bytes;
    }

    /** Flushes buffered data. */
    void flush() {
        // This class buffers nothing.
    }

    /** Returns when everything written is on the disks of the nodes. */
    public void sync() {
        fileSystem.fsync(inode, handle, /* dataOnly= */ false);
    }

    /**
     * Closes the file. Only {@link #sync} reports write errors; without it, written data is discarded or flushed in the
     * background.
     */
    @Override
    public void close() {
        fileSystem.release(inode, handle);
        atClose.run();
    }
}
