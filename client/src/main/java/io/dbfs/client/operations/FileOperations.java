package io.dbfs.client.operations;

import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.coherence.PageInvalidation;
import io.dbfs.client.contents.ContentsChange;
import io.dbfs.client.contents.FileReader;
import io.dbfs.client.contents.HomeCluster;
import io.dbfs.client.contents.WriteErrors;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.DropBehind;
import io.dbfs.client.inode.EofPageGuard;
import io.dbfs.client.inode.FileHandle;
import io.dbfs.client.inode.FileQuotas;
import io.dbfs.client.inode.FileTable;
import io.dbfs.client.inode.Handles;
import io.dbfs.client.inode.OpenFile;
import io.dbfs.client.inode.OpenFlags;
import io.dbfs.client.lock.FileLocks;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.client.takeover.HandleRecords;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.buffer.HeapBudget.Reservation;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.FileSystem.PendingLock;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.Whence;
import io.dbfs.common.takeover.Intent;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** Operations on regular files by handle: open, lock, flush, release. Thread-safe; blocks. */
public final class FileOperations {

    private final NameOperations names;
    private final AttributeService stats;
    private final FileTable files;
    private final KernelPages kernelPages;
    private final EofPageGuard eofPages;
    private final StatfsCache statistics;
    private final FileLocks locks;
    private final XattrOperations xattrs;
    private final FileQuotas quotas;
    private final Handles<FileHandle> handles;
    /** The source of {@link #contentsVersion}s that equal no other. */
    private final AtomicLong uncommittedVersions = new AtomicLong();

    public FileOperations(
            NameOperations names,
            AttributeService stats,
            FileTable files,
            KernelPages kernelPages,
            EofPageGuard eofPages,
            StatfsCache statistics,
            FileLocks locks,
            XattrOperations xattrs,
            FileQuotas quotas) {
        this.quotas = quotas;
        this.names = names;
        this.stats = stats;
        this.files = files;
        this.kernelPages = kernelPages;
        this.eofPages = eofPages;
        this.statistics = statistics;
        this.locks = locks;
        this.xattrs = xattrs;
        this.handles = files.newHandles();
    }

    /** Runs an open or a create after reserving the memory for its handle. */
    <T> T opening(Caller caller, Function<Reservation, T> open) {
        return handles.opening(caller, open);
    }

    public FileSystem.Opened open(Caller caller, InodeId inode, OpenFlags flags) {
        return handles.opening(caller, memory -> open(caller, inode, flags, memory));
    }

    FileSystem.Opened open(Caller caller, InodeId inode, OpenFlags flags, Reservation memory) {
        Identity identity = stats.oldIdentity(inode);
        OpenChecks.requireRegular(identity);
        OpenFile file = files.open(identity);
        try {
            if (stats.isReleased(inode)) {
                // The kernel then looks the name up again, which may lead to a new file.
                throw new FsException(Errno.ESTALE, inode + " was deleted");
            }
            if (flags.truncates()) {
                dropCapability(caller, file);
                file.writer().change(caller.intent(), ContentsChange.size(identity, 0));
            } else {
                revalidate(file, flags);
                OpenChecks.requireAllowed(file, flags);
            }
            return opened(caller.intent(), file, flags, memory);
        } catch (FsException e) {
            files.close(file);
            throw e;
        }
    }

    private void revalidate(OpenFile file, OpenFlags flags) {
        ContentsAttributes known = stats.certainContents(file.inode());
        if (known != null && !expectsReads(known, flags) && stats.certainMap(file.inode()) == null) {
            file.openedWithoutMap(known);
        } else {
            loadMap(file);
        }
    }

    /** A file that is unchanged since an earlier open is probably still in the kernel's page cache. */
    private boolean expectsReads(ContentsAttributes file, OpenFlags flags) {
        return flags.writes()
                ? flags.reads()
                : file.sizeBytes() > 0 && !kernelPages.wasOpenedAt(file.inode(), file.version());
    }

    void loadMap(OpenFile file) {
        FileExtents map = names.mapForOpen(file.identity());
        file.opened(map != null ? map : fetchExtents(file));
    }

    private FileExtents fetchExtents(OpenFile file) {
        HomeCluster home = files.home(file);
        long stamp = stats.stamp(home.id());
        FileExtents reply = home.contents().open(file.inode(), FileReader.EXTENTS_MAX);
        stats.update(reply, stamp);
        return reply;
    }

    FileSystem.Opened opened(Intent intent, OpenFile file, OpenFlags flags, Reservation memory) {
        // Close-to-open consistency: the opener must see everything committed before.
        eofPages.free(file);
        PageInvalidation invalidation =
                kernelPages.usedAt(file.inode(), file.contents().version());
        // The kernel would split appends at page boundaries, and cache them at the file size that it last saw.
        boolean direct = (flags.appends() && flags.writes()) || eofPages.bypassesPageCache(file);
        HandleId handle = handles.add(
                intent,
                new FileHandle(
                        file,
                        flags,
                        direct,
                        invalidation,
                        files.readAhead(file),
                        file.errors().cursor(),
                        names.syncOf(file.inode()),
                        new DropBehind()),
                memory,
                HandleRecords.Target.file(file.inode(), flags.bits(), direct));
        return new FileSystem.Opened(handle, invalidation.isComplete(), direct);
    }

    void limitReadAhead(HandleId id, long end) {
        handles.get(id).readAhead().limitTo(end);
    }

    /** Continues a handle of an earlier daemon. Sends no request, so that a cluster that is down only delays the users of its files. */
    public void restore(HandleRecords.Inherited inherited, Identity identity) {
        Runnable namesSync =
                names.syncOfInherited(identity.inode(), inherited.record().order());
        handles.restore(inherited, () -> files.reopen(identity, inherited, namesSync), this::release);
    }

    /** Returns the handle of a program's request, which shows that its open has returned. A release does not show that. */
    private FileHandle used(HandleId id) {
        FileHandle handle = handles.get(id);
        handle.invalidation().complete();
        return handle;
    }

    /** Returns a handle whose file has known attributes, which an inherited one lacks until its first use. */
    FileHandle loaded(HandleId id) {
        FileHandle handle = used(id);
        if (handle.file().isUnknown()) {
            loadMap(handle.file());
        }
        return handle;
    }

    public long contentsVersion(HandleId id) {
        FileHandle handle = loaded(id);
        OpenFile file = handle.file();
        // Reads include buffered writes, which belong to no version. A batch ends with a new version or an error, so it
        // is checked first.
        return file.isDirty() || file.errors().anySinceOpen(handle.errors())
                ? uncommittedVersions.decrementAndGet()
                : file.contents().stamp();
    }

    /** Makes a file and the earlier changes of names durable. */
    void sync(OpenFile file, WriteErrors.Cursor errors, Runnable namesSync) {
        try {
            // An open file cannot get another home, so its contents would block the journal if its cluster did not
            // answer.
            files.home(file).contents().storeDeferred(file.inode());
            if (file.isDirty()) {
                names.beginSync(file.inode());
            }
            file.writer().sync();
            namesSync.run();
            file.errors().reportToSync(errors);
        } catch (FsException e) {
            throw asSyncError(e);
        }
    }

    /** ETIMEDOUT is not among the errors of fsync(2). */
    static FsException asSyncError(FsException failure) {
        return failure.errno() == Errno.ETIMEDOUT
                ? new FsException(Errno.EIO, String.valueOf(failure.getMessage()), failure)
                : failure;
    }

    /** Clears the file's capabilities before a change, because they were granted to the old contents (capabilities(7)). */
    void dropCapability(Caller caller, OpenFile file) {
        if (stats.hasCapability(file)) {
            xattrs.dropCapability(caller, file.inode());
        }
    }

    public Optional<Lock> testLock(LockOwner owner, Lock lock) {
        OpenFile file = handles.get(owner.handle()).file();
        return locks.test(files.home(file), owner, lock);
    }

    public PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
        OpenFile file = used(owner.handle()).file();

        PendingLock pending = locks.lock(file, files.home(file), handles.account(owner.handle()), owner, lock, waits);
        if (!handles.isOpen(owner.handle())) {
            // Released between the calls above, because the program was killed.
            locks.closeHandle(owner.handle());
        }
        return pending;
    }

    public void unlock(LockOwner owner, Lock lock) {
        OpenFile file = handles.get(owner.handle()).file();
        locks.unlock(file, owner, lock);
    }

    public void flush(HandleId id) {
        FileHandle handle = used(id);
        if (handle.flags().writes()) {
            try {
                handle.file().writer().flush();
            } finally {
                // The release of the handle is asynchronous, and can follow the sync of a directory.
                files.rememberIfUnsynced(handle.file());
            }
            handle.file().errors().reportToClose(handle.errors());
        }
    }

    public void fsync(HandleId id) {
        FileHandle handle = loaded(id);
        locks.requireKept(handle.file());
        sync(handle.file(), handle.errors(), handle.namesSync());
    }

    public void closing(HandleId id) {
        locks.closing(id);
    }

    public void release(HandleId id) {
        FileHandle handle = handles.remove(id);
        if (handle != null) {
            handle.readAhead().close();
            if (handle.file().isOrphan()) {
                quotas.closedOrphan();
            }
            handle.file().writer().flushOrDefer();
            locks.closeHandle(id);
            // Usually has nothing left to commit, except writes through mmap after the last close(2).
            files.close(handle.file());
        }
    }

    /** Applies an action to a file that may not be open, in order with its commits. */
    public void with(Identity identity, Consumer<OpenFile> action) {
        OpenFile file = files.open(identity);
        try {
            action.accept(file);
        } finally {
            files.close(file);
        }
    }

    public long seek(HandleId id, long offset, Whence whence) {
        OpenFile file = loaded(id).file();
        stats.renew(file);
        return file.reader().seek(offset, whence);
    }

    /**
     * fallocate(2). Does not reserve space, because chunks are placed when they are written. Only checks that there is enough
     * free space now (ENOSPC); blocks count once they are written.
     */
    public void allocate(Caller caller, HandleId id, int mode, long offset, long length) {
        Allocation allocation = Allocation.of(mode, offset, length);
        OpenFile file = loaded(id).file();
        dropCapability(caller, file);
        if (allocation.reserves()
                && length - file.contents().allocatedBytes()
                        > statistics.get(file.identity().policy().onAnyDisk()).freeBytes()) {
            throw new FsException(Errno.ENOSPC, "fallocate of " + length + " bytes");
        }
        if (allocation.reserves()) {
            quotas.requireRoom(file, offset, length);
        }
        if (allocation.zeroes()) {
            file.writer().zero(caller.intent(), offset, length, allocation.keepsSize());
        } else if (!allocation.keepsSize()) {
            file.writer().extend(caller.intent(), allocation.end());
        }
        if (!allocation.keepsSize()) {
            eofPages.extendedHere(file, allocation.end());
        }
    }

    /** Truncates or extends a file for a local program. */
    void resize(Intent intent, OpenFile file, ContentsChange change, long size) {
        file.writer().change(intent, change);
        eofPages.extendedHere(file, size);
    }

    /** Commits written data and reports write-back errors. */
    static void commit(FileHandle handle) {
        handle.file().writer().flush();
        handle.file().errors().reportToWrite(handle.errors());
    }
}
