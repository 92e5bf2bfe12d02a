package io.dbfs.client.snapshot;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.FileRange;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.Whence;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Gives a new file the contents of a file in a snapshot, and counts the bytes. Thread-safe. */
final class ContentsClone {
    private static final int O_RDONLY = 0;
    private static final int COPY_BYTES = 256 << 10;

    private final FileSystem fileSystem;
    private final Runnable requireRunning;
    private final AtomicLong sharedBytes = new AtomicLong();
    private final AtomicLong copiedBytes = new AtomicLong();

    /** @param requireRunning throws if the work should stop */
    ContentsClone(FileSystem fileSystem, Runnable requireRunning) {
        this.fileSystem = fileSystem;
        this.requireRunning = requireRunning;
    }

    long sharedBytes() {
        return sharedBytes.get();
    }

    long copiedBytes() {
        return copiedBytes.get();
    }

    /** Fills an open, empty file. The contents are durable when this returns. */
    void fill(Attributes source, InodeId target, HandleId targetHandle) {
        if (source.sizeBytes() == 0) {
            return;
        }
        HandleId handle = fileSystem.open(Caller.ROOT, source.inode(), O_RDONLY).handle();
        try {
            FileRange from = new FileRange(source.inode(), handle, 0);
            FileRange to = new FileRange(target, targetHandle, 0);
            long shared = share(from, to, source.sizeBytes());
            if (shared < source.sizeBytes()) {
                copy(at(from, shared), to, source.sizeBytes());
            }
        } finally {
            fileSystem.release(source.inode(), handle);
        }
    }

    /** Returns the number of bytes that are shared, which is less than the size if the files are in different clusters. */
    private long share(FileRange from, FileRange to, long size) {
        long done = 0;
        try {
            while (done < size) {
                requireRunning.run();
                long step = fileSystem.copyRange(Caller.ROOT, at(from, done), at(to, done), size - done);
                if (step == 0) {
                    throw truncated(from);
                }
                done += step;
                sharedBytes.addAndGet(step);
            }
        } catch (FsException e) {
            if (e.errno() != Errno.EXDEV) {
                throw e;
            }
        }
        return done;
    }

    private void copy(FileRange from, FileRange to, long size) {
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(COPY_BYTES, size));
        for (long offset = nextData(from, size); offset < size; offset = nextData(at(from, offset), size)) {
            long hole = fileSystem.seek(from.inode(), from.handle(), offset, Whence.SEEK_HOLE);
            while (offset < hole) {
                requireRunning.run();
                buffer.clear().limit((int) Math.min(buffer.capacity(), hole - offset));
                int count = fileSystem.read(from.inode(), from.handle(), offset, buffer);
                if (count == 0) {
                    throw truncated(from);
                }
                fileSystem.write(
                        Caller.ROOT,
                        to.inode(),
                        to.handle(),
                        offset,
                        buffer.position(0).limit(count));
                offset += count;
                copiedBytes.addAndGet(count);
            }
        }
        fileSystem.setAttributes(
                Caller.ROOT, to.inode(), Optional.of(to.handle()), AttributeChange.NONE.withSizeBytes(size));
        fileSystem.fsync(to.inode(), to.handle(), /* dataOnly= */ false);
    }

    /** Returns the offset of the next data, or the size if only a hole follows. */
    private long nextData(FileRange from, long size) {
        try {
            return fileSystem.seek(from.inode(), from.handle(), from.offset(), Whence.SEEK_DATA);
        } catch (FsException e) {
            if (e.errno() == Errno.ENXIO) {
                return size;
            }
            throw e;
        }
    }

    private static FileRange at(FileRange file, long offset) {
        return new FileRange(file.inode(), file.handle(), offset);
    }

    private static FsException truncated(FileRange source) {
        return new FsException(Errno.EIO, "the contents of " + source.inode() + " in the snapshot end before its size");
    }
}
