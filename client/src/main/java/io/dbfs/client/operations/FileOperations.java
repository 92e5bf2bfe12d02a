package io.dbfs.client.operations;

import io.dbfs.client.attributes.AttributeService;
import io.dbfs.client.file.WriteErrors;
import io.dbfs.client.file.WriteMode;
import io.dbfs.client.handle.DropBehind;
import io.dbfs.client.handle.FileHandle;
import io.dbfs.client.handle.FileTable;
import io.dbfs.client.handle.Handles;
import io.dbfs.client.handle.KernelView;
import io.dbfs.client.handle.OpenFile;
import io.dbfs.client.handle.OpenFlags;
import io.dbfs.client.handle.UnnamedFiles;
import io.dbfs.client.kept.HandleRecords;
import io.dbfs.client.kept.KeptBatch;
import io.dbfs.client.lock.FileLocks;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.client.model.PastFile;
import io.dbfs.client.namespace.NameOperations;
import io.dbfs.client.quota.FileQuotas;
import io.dbfs.client.read.FileReader;
import io.dbfs.client.upload.HomeCluster;
import io.dbfs.client.write.ContentsChange;
import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.buffer.HeapBudget.Reservation;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.FileSystem.PendingLock;
import io.dbfs.common.fs.HandleId;
import io.dbfs.natives.MemoryPages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Operations on regular files by handle: open, read, write, flush, release. Thread-safe; blocks. */
public final class FileOperations {

    /** How often a read begins again because the file grows meanwhile. One that always grows must not keep its readers waiting. */
    private static final int RESTARTS_MAX = 16;

    private final NameOperations names;
    private final AttributeService stats;
    private final FileTable files;
    private final KernelView kernel;
    private final StatfsCache statistics;
    private final FileLocks locks;
    private final XattrOperations xattrs;
    private final FileQuotas quotas;
    private final UnnamedFiles unnamed = new UnnamedFiles();
    private final Handles<FileHandle> handles;

    // Not grouped: each is a service of the mount that other operations share.
    public FileOperations(
            NameOperations names,
            AttributeService stats,
            FileTable files,
            KernelView kernel,
            StatfsCache statistics,
            FileLocks locks,
            XattrOperations xattrs,
            FileQuotas quotas) {
        this.quotas = quotas;
        this.names = names;
        this.stats = stats;
        this.files = files;
        this.kernel = kernel;
        this.statistics = statistics;
        this.locks = locks;
        this.xattrs = xattrs;
        this.handles = files.newHandles();
    }

    public FileSystem.Created create(Caller caller, InodeId parent, Name name, int mode, OpenFlags flags) {
        return handles.opening(
                caller,
                memory -> create(
                        caller,
                        NameCommand.Create.file(new EntryName(parent, name), mode, flags.exclusive()),
                        flags,
                        memory));
    }

    /** Creates a new file in a given cluster, and opens it for reading and writing. */
    public FileSystem.Created createIn(Caller caller, EntryName entry, int mode, ClusterId home) {
        return handles.opening(
                caller,
                memory -> create(caller, NameCommand.Create.fileIn(entry, mode, home), OpenFlags.READ_WRITE, memory));
    }

    private FileSystem.Created create(Caller caller, NameCommand.Create command, OpenFlags flags, Reservation memory) {
        EntryName entry = command.entry();
        NameOutcome outcome = names.execute(caller, command);
        Identity identity = outcome.inode();
        if (!outcome.created()) {
            OpenChecks.requireOwner(caller, identity, flags);
            FileSystem.Opened opened = open(caller, identity.inode(), flags, memory);
            return new FileSystem.Created(names.existing(entry, identity), opened);
        }
        OpenFile file = files.open(identity);
        return new FileSystem.Created(names.made(entry, identity), opened(file, flags, memory));
    }

    /** open(2) with O_TMPFILE. */
    public FileSystem.Created createUnnamed(Caller caller, InodeId parent, int mode, OpenFlags flags) {
        return handles.opening(
                caller,
                memory -> createUnnamed(
                        caller, new NameCommand.CreateUnnamed(parent, mode, flags.exclusive()), flags, memory));
    }

    /** Creates an unnamed file in a given cluster, and opens it for reading and writing. */
    FileSystem.Created createUnnamedIn(Caller caller, InodeId parent, int mode, ClusterId home) {
        return handles.opening(
                caller,
                memory -> createUnnamed(
                        caller,
                        new NameCommand.CreateUnnamed(parent, mode, false, home),
                        OpenFlags.READ_WRITE,
                        memory));
    }

    private FileSystem.Created createUnnamed(
            Caller caller, NameCommand.CreateUnnamed command, OpenFlags flags, Reservation memory) {
        OpenFile file = unnamed.make(() -> {
            Identity identity = names.execute(caller, command).inode();
            return files.open(identity);
        });
        file.orphaned();
        file.createdIn(command.parent());
        FileSystem.Entry entry =
                new FileSystem.Entry(stats.ofNew(file.identity()), 0, stats.forKernelNanos(file.inode()));
        return new FileSystem.Created(entry, opened(file, flags, memory));
    }

    /** Whether this unlinked inode may be a file that {@link #createUnnamed} is about to open. */
    public boolean mayBeCreating(InodeId inode) {
        return unnamed.mayBeCreating(inode);
    }

    public FileSystem.Opened open(Caller caller, InodeId inode, OpenFlags flags) {
        return handles.opening(caller, memory -> open(caller, inode, flags, memory));
    }

    private FileSystem.Opened open(Caller caller, InodeId inode, OpenFlags flags, Reservation memory) {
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
                file.writer().change(ContentsChange.size(identity, 0));
            } else {
                revalidate(file, flags);
                OpenChecks.requireAllowed(file, flags);
            }
            return opened(file, flags, memory);
        } catch (FsException e) {
            files.close(file);
            throw e;
        }
    }

    private void revalidate(OpenFile file, OpenFlags flags) {
        ContentsAttributes known = flags.writes() ? null : stats.certainContents(file.inode());
        if (known != null
                && (known.sizeBytes() == 0 || kernel.pages().wasOpenedAt(file.inode(), known.version()))
                && stats.certainMap(file.inode()) == null) {
            // Probably no read will reach this daemon.
            file.openedWithoutMap(known);
        } else {
            loadMap(file);
        }
    }

    private void loadMap(OpenFile file) {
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

    private FileSystem.Opened opened(OpenFile file, OpenFlags flags, Reservation memory) {
        // Close-to-open consistency: the opener must see everything committed before.
        kernel.eofPages().free(file);
        boolean keepCache = kernel.pages().keepAt(file.inode(), file.contents().version());
        // The kernel would split appends at page boundaries, and cache them at the file size that it last saw.
        boolean direct =
                (flags.appends() && flags.writes()) || kernel.eofPages().isReadPastPages(file);
        HandleId handle = handles.add(
                new FileHandle(
                        file,
                        flags,
                        direct,
                        files.readAhead(file),
                        file.errors().cursor(),
                        names.syncOf(file.inode()),
                        new DropBehind()),
                memory,
                HandleRecords.Target.file(file.inode(), flags.bits(), direct));
        return new FileSystem.Opened(handle, keepCache, direct);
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

    private FileHandle loaded(HandleId id) {
        FileHandle handle = handles.get(id);
        if (handle.file().isUnknown()) {
            loadMap(handle.file());
        }
        return handle;
    }

    public long contentsVersion(HandleId id) {
        return loaded(id).file().contents().version();
    }

    public int read(HandleId id, long offset, ByteBuffer target) {
        FileHandle handle = loaded(id);
        locks.requireKept(handle.file());
        if (handle.file().lacksMap()) {
            loadMap(handle.file());
        }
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
        int changesBefore = file.remoteChanges();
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
        } while (end < wanted && !kernel.eofPages().endsAt(file, end, wanted, changes));
        if (end < wanted) {
            kernel.eofPages().answerShort(file, offset, end, wanted, changesBefore);
        }
        return (int) (end - offset);
    }

    private int readCurrent(FileHandle handle, long offset, ByteBuffer target) {
        stats.renew(handle.file());
        return handle.file().reader().read(offset, target, handle.readAhead());
    }

    /** As {@link FileSystem#write}. */
    public void write(Caller caller, HandleId id, long offset, ByteBuffer source, OptionalInt currentFlags) {
        FileHandle handle = loaded(id);
        OpenFile file = handle.file();
        OpenFlags flags = currentFlags.isPresent() ? new OpenFlags(currentFlags.getAsInt()) : handle.flags();
        if (!KeptBatch.hasEarlierWrite()) {
            admitAndWrite(caller, handle, offset, source, flags);
        }
        if (flags.syncs()) {
            sync(file, handle.errors(), handle.namesSync());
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
        dropCapability(caller, file);
        if (!handle.usesPages(flags)) {
            write(handle, offset, source, flags.appends() ? WriteMode.APPEND : WriteMode.POSITIONED);
            kernel.eofPages().extendedPastPages(file);
        } else if (flags.appends()) {
            appendThroughPages(handle, offset, source);
        } else {
            write(handle, offset, source, WriteMode.POSITIONED);
            kernel.eofPages().extendedHere(file, offset + count);
            handle.dropBehind()
                    .wrote(offset, count)
                    .ifPresent(span -> kernel.notices().unneeded(file.inode(), span));
        }
    }

    /** For a descriptor that got O_APPEND after its open. The kernel has cached the data at the offset, which may be wrong. */
    private void appendThroughPages(FileHandle handle, long offset, ByteBuffer source) {
        OpenFile file = handle.file();
        long end = offset + source.remaining();
        boolean mayBeSplit = offset % MemoryPages.BYTES != 0 && end % MemoryPages.BYTES == 0;
        write(handle, offset, source, mayBeSplit ? WriteMode.APPEND_FIRST_PART : WriteMode.APPEND_LAST_PART);
        kernel.eofPages().extendedHere(file, end);
        kernel.pages().lost(file.inode());
        if (file.contents().sizeBytes() != end) {
            CompletableFuture<Void> unused = kernel.notices().contents(file.inode());
        }
    }

    /** The kernel follows this with an fsync if one is needed. */
    public void writePages(HandleId id, long offset, ByteBuffer source) {
        FileHandle handle = loaded(id);
        if (!KeptBatch.hasEarlierWrite()) {
            quotas.chargePages(handle.file(), offset, source.remaining());
            write(handle, offset, source, WriteMode.POSITIONED);
        }
    }

    private void write(FileHandle handle, long offset, ByteBuffer source, WriteMode mode) {
        locks.requireKept(handle.file());
        handle.file().errors().check(handle.errors());
        handle.file().writer().write(offset, source, mode);
    }

    /** Makes everything durable. Fails only with errors allowed for fsync(2), which excludes ETIMEDOUT. */
    private void sync(OpenFile file, WriteErrors.Cursor errors, Runnable namesSync) {
        try {
            // An open file cannot get another home, so its contents would block the journal if its cluster did not
            // answer.
            files.home(file).contents().storeDeferred(file.inode());
            if (file.isDirty()) {
                names.beginSync(file.inode());
            }
            file.writer().flush(true);
            namesSync.run();
            file.errors().check(errors);
        } catch (FsException e) {
            throw e.errno() == Errno.ETIMEDOUT ? new FsException(Errno.EIO, String.valueOf(e.getMessage()), e) : e;
        }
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
        OpenFile file = handles.get(owner.handle()).file();
        // The cluster grants a lock with the file's attributes, so it must have what was deferred under a lease.
        files.home(file).contents().storeDeferred(file.inode());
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
        FileHandle handle = handles.get(id);
        if (handle.flags().writes()) {
            commit(handle);
        }
    }

    public void fsync(HandleId id) {
        FileHandle handle = loaded(id);
        locks.requireKept(handle.file());
        sync(handle.file(), handle.errors(), handle.namesSync());
    }

    /**
     * syncfs(2).
     *
     * @throws FsException the first failure, after all files were tried
     */
    public void syncAll() {
        List<FsException> failures = new ArrayList<>();
        files.forEach(file -> trySync(file, failures));
        files.forEachUnsyncedClosed(file -> trySync(file, failures));
        names.syncOf(InodeId.ROOT).run();
        throwFirst(failures);
    }

    /** Makes the closed files durable that some of their nodes had not confirmed at the close. Fails as {@link #syncAll}. */
    public void syncClosed() {
        List<FsException> failures = new ArrayList<>();
        files.forEachUnsyncedClosed(file -> trySync(file, failures));
        throwFirst(failures);
    }

    private void trySync(OpenFile file, List<FsException> failures) {
        try {
            sync(file, file.errors().cursor(), () -> {});
        } catch (FsException e) {
            failures.add(e);
        }
    }

    private static void throwFirst(List<FsException> failures) {
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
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
            files.commitAtClose(handle.file());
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

    public long seek(HandleId id, long offset, boolean data) {
        OpenFile file = loaded(id).file();
        stats.renew(file);
        return file.reader().seek(offset, data);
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
                        > statistics.get(file.identity().replicas()).freeBytes()) {
            throw new FsException(Errno.ENOSPC, "fallocate of " + length + " bytes");
        }
        if (allocation.reserves()) {
            quotas.requireRoom(file, offset, length);
        }
        if (allocation.zeroes()) {
            file.writer().zero(offset, length, allocation.keepsSize());
        } else if (!allocation.keepsSize()) {
            file.writer().extend(allocation.end());
        }
        if (!allocation.keepsSize()) {
            kernel.eofPages().extendedHere(file, allocation.end());
        }
    }

    /** Truncates or extends a file for a local program. */
    void resize(OpenFile file, ContentsChange change, long size) {
        file.writer().change(change);
        kernel.eofPages().extendedHere(file, size);
    }

    /**
     * copy_file_range(2): the target shares the source's chunks.
     *
     * @throws FsException EXDEV if the files are in different clusters; the kernel then copies the data itself
     */
    public long copyRange(Caller caller, FileSystem.FileRange source, FileSystem.FileRange target, long length) {
        FileHandle from = loaded(source.handle());
        FileHandle to = loaded(target.handle());
        prepareClone(caller, from.file().identity(), from.file().contents().sizeBytes(), to);
        quotas.admitClone(
                to.file(),
                target.offset(),
                from.file().reader(),
                source.offset(),
                Math.min(length, from.file().contents().sizeBytes() - source.offset()));
        commit(from);
        return clone(source.inode(), 0, source.offset(), target, length);
    }

    /** As {@link #copyRange}, from a file in a snapshot. */
    public long copyRange(
            Caller caller, PastFile source, FileReader reader, long offset, FileSystem.FileRange target, long length) {
        FileHandle to = loaded(target.handle());
        prepareClone(caller, source.identity(), source.sizeBytes(), to);
        quotas.admitClone(to.file(), target.offset(), reader, offset, Math.min(length, source.sizeBytes() - offset));
        return clone(source.identity().inode(), source.epoch(), offset, target, length);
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
        dropCapability(caller, to.file());
    }

    private long clone(InodeId source, long epoch, long offset, FileSystem.FileRange target, long length) {
        FileHandle to = loaded(target.handle());
        commit(to);
        long copied = to.file().writer().copyFrom(source, epoch, offset, target.offset(), length);
        kernel.eofPages().extendedPastPages(to.file());
        return copied;
    }

    /** Commits written data and reports write-back errors. */
    private static void commit(FileHandle handle) {
        handle.file().writer().flush(false);
        handle.file().errors().check(handle.errors());
    }
}
