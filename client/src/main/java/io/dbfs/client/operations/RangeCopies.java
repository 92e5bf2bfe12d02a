package io.dbfs.client.operations;

import io.dbfs.client.contents.FileReader;
import io.dbfs.client.inode.EofPageGuard;
import io.dbfs.client.inode.FileHandle;
import io.dbfs.client.inode.FileQuotas;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.PastFile;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.takeover.Intent;

/** Copies ranges of files by sharing their chunks. Thread-safe; blocks. */
public final class RangeCopies {
    private final FileOperations files;
    private final EofPageGuard eofPages;
    private final FileQuotas quotas;

    public RangeCopies(FileOperations files, EofPageGuard eofPages, FileQuotas quotas) {
        this.files = files;
        this.eofPages = eofPages;
        this.quotas = quotas;
    }

    /**
     * copy_file_range(2): the target shares the source's chunks.
     *
     * @throws FsException EXDEV if the files are in different clusters; the kernel then copies the data itself
     */
    public long copyRange(Caller caller, FileSystem.FileRange source, FileSystem.FileRange target, long length) {
        FileHandle from = files.loaded(source.handle());
        FileHandle to = files.loaded(target.handle());
        prepareClone(caller, from.file().identity(), from.file().contents().sizeBytes(), to);
        quotas.admitClone(
                to.file(),
                target.offset(),
                from.file().reader(),
                source.offset(),
                Math.min(length, from.file().contents().sizeBytes() - source.offset()));
        FileOperations.commit(from);
        return clone(caller.intent(), source.inode(), 0, source.offset(), target, length);
    }

    /** As {@link #copyRange}, from a file in a snapshot. */
    public long copyRange(
            Caller caller, PastFile source, FileReader reader, long offset, FileSystem.FileRange target, long length) {
        FileHandle to = files.loaded(target.handle());
        prepareClone(caller, source.identity(), source.sizeBytes(), to);
        quotas.admitClone(to.file(), target.offset(), reader, offset, Math.min(length, source.sizeBytes() - offset));
        return clone(caller.intent(), source.identity().inode(), source.epoch(), offset, target, length);
    }

    private void prepareClone(Caller caller, Identity source, long sourceBytes, FileHandle to) {
        if (!source.home().equals(to.file().identity().home())) {
            throw new FsException(
                    Errno.EXDEV, source.inode() + " and " + to.file().inode() + " are in different clusters");
        }
        if (to.file().writer().canDefer(sourceBytes)) {
            // The kernel then reads and writes by itself.
            throw new FsException(
                    Errno.EXDEV, "cloning " + source.inode() + " would require a commit, so copying is cheaper");
        }
        files.dropCapability(caller, to.file());
    }

    private long clone(
            Intent intent, InodeId source, long epoch, long offset, FileSystem.FileRange target, long length) {
        FileHandle to = files.loaded(target.handle());
        FileOperations.commit(to);
        long copied = to.file().writer().copyFrom(intent, source, epoch, offset, target.offset(), length);
        eofPages.extendedBypassingPages(to.file());
        return copied;
    }
}
