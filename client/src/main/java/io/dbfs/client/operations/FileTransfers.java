package io.dbfs.client.operations;

import io.dbfs.client.coherence.KernelNotices;
import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.coherence.Span;
import io.dbfs.client.contents.EofPages;
import io.dbfs.client.contents.WriteMode;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.EofPageGuard;
import io.dbfs.client.inode.FileHandle;
import io.dbfs.client.inode.FileQuotas;
import io.dbfs.client.inode.OpenFile;
import io.dbfs.client.inode.OpenFlags;
import io.dbfs.client.lock.FileLocks;
import io.dbfs.client.takeover.KeptBatch;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.takeover.Intent;
import io.dbfs.natives.MemoryPages;
import java.nio.ByteBuffer;
import java.util.OptionalInt;

/** Reads and writes through handles, and keeps the kernel's pages consistent with them. Thread-safe; blocks. */
public final class FileTransfers {
    /** How often a read begins again because the file grows meanwhile. One that always grows must not keep its readers waiting. */
    private static final int RESTARTS_MAX = 16;

    private final FileOperations files;
    private final AttributeService stats;
    private final KernelPages kernelPages;
    private final KernelNotices notices;
    private final EofPageGuard eofPages;
    private final FileLocks locks;
    private final FileQuotas quotas;

    public FileTransfers(
            FileOperations files,
            AttributeService stats,
            KernelPages kernelPages,
            KernelNotices notices,
            EofPageGuard eofPages,
            FileLocks locks,
            FileQuotas quotas) {
        this.files = files;
        this.stats = stats;
        this.kernelPages = kernelPages;
        this.notices = notices;
        this.eofPages = eofPages;
        this.locks = locks;
        this.quotas = quotas;
    }

    public int read(HandleId id, long offset, ByteBuffer target) {
        FileHandle handle = files.loaded(id);
        locks.requireKept(handle.file());
        if (handle.file().lacksMap()) {
            files.loadMap(handle.file());
        }
        // A handle for direct I/O also fills pages if it is mapped.
        notices.pagesUsed(handle.file().inode());
        int count = handle.usesPages(handle.flags())
                ? readPages(handle, offset, target)
                : readCurrent(handle, offset, target);
        if (count > 0 && !handle.flags().keepsAccessTime()) {
            stats.atimes().read(handle.file());
        }
        return count;
    }

    /** Reads into the kernel's pages, which need special care at the end of the file. */
    private int readPages(FileHandle handle, long offset, ByteBuffer target) {
        OpenFile file = handle.file();
        int start = target.position();
        long wanted = offset + target.remaining();
        EofPages.Arrival arrival = eofPages.arrives(file, offset, wanted);
        int changes;
        long end = offset;
        int restarts = 0;
        do {
            changes = file.remoteChanges();
            int count = readCurrent(handle, end, target);
            if (count > 0 && end > offset && restarts < RESTARTS_MAX) {
                // The file has grown, and what was read before may be of an older version.
                restarts++;
                target.position(start);
                end = offset;
                changes = file.remoteChanges();
                count = readCurrent(handle, offset, target);
            }
            end += count;
        } while (end < wanted && !eofPages.endsAt(file, end, wanted, changes));
        if (end < wanted) {
            eofPages.answerShort(file, arrival, end);
        }
        return (int) (end - offset);
    }

    private int readCurrent(FileHandle handle, long offset, ByteBuffer target) {
        stats.renew(handle.file());
        return handle.file().reader().read(offset, target, handle.readAhead());
    }

    /** As {@link FileSystem#write}. */
    public void write(Caller caller, HandleId id, long offset, ByteBuffer source, OptionalInt currentFlags) {
        FileHandle handle = files.loaded(id);
        OpenFile file = handle.file();
        OpenFlags flags = currentFlags.isPresent() ? new OpenFlags(currentFlags.getAsInt()) : handle.flags();
        if (!KeptBatch.hasEarlierWrite(caller.intent())) {
            int count = source.remaining();
            try {
                admitAndWrite(caller, handle, offset, source, flags);
            } catch (FsException failure) {
                if (handle.usesPages(flags)) {
                    kernelPages.lost(file.inode());
                    notices.dropRefused(file.inode(), new Span(offset, count));
                }
                throw failure;
            }
        }
        if (flags.syncs()) {
            files.sync(file, handle.errors(), handle.namesSync());
        }
    }

    private void admitAndWrite(Caller caller, FileHandle handle, long offset, ByteBuffer source, OpenFlags flags) {
        OpenFile file = handle.file();
        int count = source.remaining();
        if (flags.appends()) {
            quotas.admitAppend(file, count);
        } else {
            quotas.admitWrite(file, offset, count);
        }
        files.dropCapability(caller, file);
        if (!handle.usesPages(flags)) {
            write(caller.intent(), handle, offset, source, flags.appends() ? WriteMode.APPEND : WriteMode.POSITIONED);
            eofPages.extendedBypassingPages(file);
        } else if (flags.appends()) {
            appendThroughPages(caller.intent(), handle, offset, source);
        } else {
            write(caller.intent(), handle, offset, source, WriteMode.POSITIONED);
            eofPages.extendedHere(file, offset + count);
            handle.dropBehind().wrote(offset, count).ifPresent(span -> notices.unneeded(file.inode(), span));
        }
    }

    /** For a descriptor that got O_APPEND after its open. The kernel has cached the data at the offset, which may be wrong. */
    private void appendThroughPages(Intent intent, FileHandle handle, long offset, ByteBuffer source) {
        OpenFile file = handle.file();
        long end = offset + source.remaining();
        boolean mayBeSplit = offset % MemoryPages.BYTES != 0 && end % MemoryPages.BYTES == 0;
        write(intent, handle, offset, source, mayBeSplit ? WriteMode.APPEND_FIRST_PART : WriteMode.APPEND_LAST_PART);
        eofPages.extendedHere(file, end);
        kernelPages.lost(file.inode());
        if (file.contents().sizeBytes() != end) {
            var _ = notices.contents(file.inode());
        }
    }

    /** The kernel follows this with an fsync if one is needed. */
    public void writePages(Intent intent, HandleId id, long offset, ByteBuffer source) {
        FileHandle handle = files.loaded(id);
        if (!KeptBatch.hasEarlierWrite(intent)) {
            quotas.chargePages(handle.file(), offset, source.remaining());
            write(intent, handle, offset, source, WriteMode.POSITIONED);
        }
    }

    private void write(Intent intent, FileHandle handle, long offset, ByteBuffer source, WriteMode mode) {
        notices.pagesUsed(handle.file().inode());
        locks.requireKept(handle.file());
        handle.file().errors().reportToWrite(handle.errors());
        handle.file().writer().write(intent, offset, source, mode);
    }
}
