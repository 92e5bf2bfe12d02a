package io.dbfs.test.disk;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.test.harness.Await;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.OptionalInt;

/** Passes everything on to another filesystem, whose disk can be slow, full or broken for a time. Thread-safe. */
final class ImpairedFileSystem extends ForwardingFileSystem {
    private static final long SLOW_NANOS = Duration.ofMillis(300).toNanos();

    private volatile DiskState state = DiskState.GOOD;

    ImpairedFileSystem(FileSystem disk) {
        super(disk);
    }

    void become(DiskState next) {
        state = next;
    }

    private void change() {
        switch (state) {
            case GOOD -> {}
            case SLOW -> Await.timePassesUntil(System.nanoTime() + SLOW_NANOS);
            case FULL -> throw new FsException(Errno.ENOSPC);
            case BROKEN -> throw new FsException(Errno.EIO);
        }
    }

    @Override
    public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
        if (state == DiskState.BROKEN) {
            throw new FsException(Errno.EIO);
        }
        return super.read(inode, handle, offset, target);
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        change();
        super.write(caller, inode, handle, offset, source, flags);
    }

    @Override
    public void writePages(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        change();
        super.writePages(caller, inode, handle, offset, source);
    }

    /** A full disk has room for what was written before. */
    @Override
    public void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        if (state != DiskState.FULL) {
            change();
        }
        super.fsync(inode, handle, dataOnly);
    }

    @Override
    public void fsyncDirectory(Caller caller, InodeId directory, HandleId handle, boolean dataOnly) {
        if (state == DiskState.BROKEN) {
            throw new FsException(Errno.EIO);
        }
        super.fsyncDirectory(caller, directory, handle, dataOnly);
    }
}
