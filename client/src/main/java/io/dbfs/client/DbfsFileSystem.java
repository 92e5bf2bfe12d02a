package io.dbfs.client;

import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.KernelNotices;
import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.coherence.NameNotices;
import io.dbfs.client.connection.Clusters;
import io.dbfs.client.connection.InvalidationSubscriptions;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.connection.Session;
import io.dbfs.client.contents.Flusher;
import io.dbfs.client.contents.HomeClusters;
import io.dbfs.client.contents.ReadSources;
import io.dbfs.client.contents.ReaderFactory;
import io.dbfs.client.contents.UnseenErrors;
import io.dbfs.client.inflight.OperationsInFlight;
import io.dbfs.client.inflight.TrackedFileSystem;
import io.dbfs.client.inode.AtimePolicy;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.EofPageGuard;
import io.dbfs.client.inode.FileFactory;
import io.dbfs.client.inode.FileQuotas;
import io.dbfs.client.inode.FileTable;
import io.dbfs.client.inode.InodeCache;
import io.dbfs.client.inode.NameQuotas;
import io.dbfs.client.inode.OpenFiles;
import io.dbfs.client.inode.OpenFlags;
import io.dbfs.client.inode.QuotaLedger;
import io.dbfs.client.inode.UnsyncedFiles;
import io.dbfs.client.lease.MountCaches;
import io.dbfs.client.lock.FileLocks;
import io.dbfs.client.lock.LockTimeouts;
import io.dbfs.client.model.MountIdentity.Restarts;
import io.dbfs.client.operations.AttributeChanges;
import io.dbfs.client.operations.CacheEviction;
import io.dbfs.client.operations.Directories;
import io.dbfs.client.operations.FileOperations;
import io.dbfs.client.operations.FileTransfers;
import io.dbfs.client.operations.FlagOperations;
import io.dbfs.client.operations.NameCaches;
import io.dbfs.client.operations.NameOperations;
import io.dbfs.client.operations.ObjectOperations;
import io.dbfs.client.operations.OwnedNames;
import io.dbfs.client.operations.RangeCopies;
import io.dbfs.client.operations.RemoteInvalidations;
import io.dbfs.client.operations.StatfsCache;
import io.dbfs.client.operations.TreeSync;
import io.dbfs.client.operations.XattrOperations;
import io.dbfs.client.snapshot.SnapshotFileSystems;
import io.dbfs.client.snapshot.SnapshotFileSystems.FilePrivileges;
import io.dbfs.client.takeover.HandleRecords;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.TimeSource;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.fs.ObjectAccess;
import io.dbfs.common.fs.OwnerIndex;
import io.dbfs.common.fs.QuotaAccess;
import io.dbfs.common.fs.RequestOrder;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.common.fs.Whence;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.rpc.Channels;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The filesystem of one mount. It creates the mount's components, and delegates each call of the port to the component
 * that implements it.
 */
public final class DbfsFileSystem implements FileSystem {
    private static final Logger LOG = LoggerFactory.getLogger(DbfsFileSystem.class);

    /** Abandoned chunks are collected for this long and then reported in one request. */
    private static final Duration ABANDONED_DELAY = Duration.ofSeconds(1);

    private static final TimeSource TIME = TimeSource.SYSTEM;

    private final MountConfig config;
    private final MountConnection connection;
    private final MountThreads threads;
    private final HeapBudget budget;
    private final KeptStore store;
    private final ExportedTree tree;

    // These components implement the operations.
    private final AttributeService stats;
    private final AttributeChanges changes;
    private final NameOperations names;
    private final Directories directories;
    private final FileOperations files;
    private final FileTransfers transfers;
    private final RangeCopies copies;
    private final FileLocks locks;
    private final TreeSync trees;
    private final XattrOperations xattrs;
    private final FlagOperations flags;
    private final ObjectOperations objects;
    private final OwnedNames owned;
    private final StatfsCache statistics;
    private final FileQuotas quotas;
    private final CacheEviction eviction;
    private final SnapshotFileSystems snapshots;

    // The operations share this state.
    private final InodeCache inodes;
    private final NameCaches nameCaches;
    private final KernelPages kernelPages = new KernelPages();
    private final KernelNotices notices;
    private final NameNotices nameNotices;
    private final RemoteInvalidations remoteInvalidations;
    private final UnseenErrors errors;
    private final OperationsInFlight operations = new OperationsInFlight(System::nanoTime);
    private final ReadSources sources = new ReadSources();
    private final LongAdder readBytes = new LongAdder();
    private final LongAdder writtenBytes = new LongAdder();

    // Tests also inspect this shared state.
    final CacheValidity validity;
    final MountBuffers buffers;
    final HomeClusters homes;
    final Flusher flusher;
    final OpenFiles open = new OpenFiles();
    final UnsyncedFiles unsynced;

    /** The files that an earlier daemon had open are not known yet. */
    private volatile boolean inheriting;

    private DbfsFileSystem(MountConfig config, MountConnection connection, HeapBudget budget, KeptStore store) {
        this.config = config;
        this.connection = connection;
        this.budget = budget;
        this.store = store;
        this.threads = connection.threads();
        LongSupplier nanoTime = TIME.monotonic();
        NamesClient supernode = connection.names();
        Clusters clusters = connection.clusters();
        Session session = connection.system().session();
        this.tree = session.tree();
        InvalidationSubscriptions watches = connection.system().watches();

        this.validity = new CacheValidity(
                nanoTime, config.attributeValidity(), config.entryValidity(), watches.names(), watches::contents);
        this.inodes = new InodeCache(validity);
        this.errors = new UnseenErrors(store);
        this.unsynced = new UnsyncedFiles(store);
        this.buffers = MountBuffers.of(config, store);
        this.flusher =
                new Flusher(threads.workers(), threads.retries(), threads.timer(), nanoTime, config.commitDelay());
        this.notices = new KernelNotices(threads.notices(), threads.urgentNotices(), nanoTime);
        this.nameNotices = new NameNotices(threads.notices(), threads.urgentNotices(), nanoTime);
        EofPageGuard eofPages = new EofPageGuard(notices, nanoTime);
        AtimePolicy atimes =
                tree.readOnly() ? AtimePolicy.NEVER : new AtimePolicy(config.accessTimes(), config.directoryTimes());
        this.stats = new AttributeService(
                supernode, clusters, inodes, open, eofPages, notices.linkRemovals(), TIME.wallClock(), atimes);
        this.locks = newFileLocks(session, eofPages);
        operations.setHard(config.hard());
        operations.reportAlso(() ->
                Stream.concat(locks.slow().stream(), flusher.stalled().stream()).toList());
        this.statistics = new StatfsCache(supernode, nanoTime);
        this.homes = newHomeClusters(clusters);
        FileFactory factory = newFileFactory();
        this.nameCaches = new NameCaches(supernode, validity, stats, nameNotices);
        QuotaLedger ledger = new QuotaLedger(new MountQuotas(connection.system(), supernode, flusher), nanoTime);
        this.quotas = new FileQuotas(ledger, stats);
        this.names = new NameOperations(
                supernode, nameCaches, stats, nameNotices, new NameQuotas(ledger, supernode, stats, tree));
        this.xattrs = new XattrOperations(supernode, names, stats);
        this.eviction = new CacheEviction(
                supernode,
                watches,
                stats,
                buffers.blocks(),
                kernelPages,
                notices,
                () -> CallDeadline.after(config.operationTimeout(), nanoTime));
        HandleRecords handles = HandleRecords.live(store);
        FileTable table = new FileTable(open, unsynced, factory, budget, handles, session::releaseOrphan);
        this.files = new FileOperations(names, stats, table, kernelPages, eofPages, statistics, locks, xattrs, quotas);
        this.trees = new TreeSync(table, errors, stats, supernode, tree.root());
        this.transfers = new FileTransfers(files, stats, kernelPages, notices, eofPages, locks, quotas);
        this.copies = new RangeCopies(files, eofPages, quotas);
        this.changes = new AttributeChanges(names, files, stats, TIME.wallClock());
        this.directories = new Directories(
                supernode, nameCaches, stats, budget, threads.listings(), handles, session::releaseOrphan);
        this.flags = new FlagOperations(names, files, stats, notices);
        this.objects = new ObjectOperations(supernode, clusters, names, files, stats);
        this.snapshots = newSnapshotFileSystems(factory);
        this.owned = new OwnedNames(supernode, stats);
        this.remoteInvalidations = new RemoteInvalidations(open, notices, nameNotices, eofPages, nameCaches, tree);
    }

    private FileLocks newFileLocks(Session session, EofPageGuard eofPages) {
        return new FileLocks(
                session.lockHolder(),
                new LockTimeouts(config.operationTimeout(), config.hard(), TIME.monotonic()),
                threads.workers(),
                DaemonThreads.factory("dbfs-locks"),
                stats,
                kernelPages,
                eofPages,
                store);
    }

    private HomeClusters newHomeClusters(Clusters clusters) {
        return new HomeClusters(
                clusters,
                cluster -> connection.transport(config, cluster),
                statistics::isReleasing,
                this::runSoon,
                config.operationTimeout(),
                TIME);
    }

    private FileFactory newFileFactory() {
        ReaderFactory readers = new ReaderFactory(
                buffers.blocks(),
                buffers.readAhead(),
                config.fileReadAheadBytes(),
                sources,
                stats::forgetMap,
                TIME.monotonic());
        return new FileFactory(
                homes,
                readers,
                flusher,
                locks::fence,
                errors,
                budget,
                buffers.written(),
                config.writeLimits(),
                kernelPages,
                inodes,
                TIME,
                store);
    }

    private SnapshotFileSystems newSnapshotFileSystems(FileFactory factory) {
        return new SnapshotFileSystems(
                connection.system().snapshots(),
                factory,
                files,
                copies,
                objects,
                budget,
                threads.timer(),
                threads.workers(),
                TIME.wallClock(),
                store);
    }

    /**
     * Connects to a system and opens this mount's session.
     *
     * @throws io.dbfs.common.FsException ETIMEDOUT when no supernode answers within the operation timeout
     */
    public static DbfsFileSystem connect(MountConfig config) {
        return connect(config, new Channels());
    }

    /** As above, over channels that are closed with the filesystem. */
    public static DbfsFileSystem connect(MountConfig config, Channels channels) {
        return connect(config, channels, KeptStore.NONE, Optional.empty());
    }

    /**
     * Connects a mount that keeps its state in a store. If an earlier daemon has used the store, this continues its session, and {@link
     * #takeOver} must follow. After a failure, the store can be used for another attempt.
     *
     * @param restarts is reported to the supernode; empty if the mount has no keeper
     */
    public static DbfsFileSystem connect(
            MountConfig config, Channels channels, KeptStore store, Optional<Restarts> restarts) {
        return connect(config, channels, HeapBudget.ofProcess(), store, restarts, System::nanoTime);
    }

    static DbfsFileSystem connect(
            MountConfig config,
            Channels channels,
            HeapBudget budget,
            KeptStore store,
            Optional<Restarts> restarts,
            LongSupplier leaseClock) {
        MountConnection connection = MountConnection.open(config, channels, store, restarts, leaseClock);
        DbfsFileSystem fileSystem = new DbfsFileSystem(config, connection, budget, store);
        fileSystem.start();
        return fileSystem;
    }

    private void start() {
        inheriting = store.newest(RecordKind.SESSION).isPresent();
        if (!inheriting) {
            notices.newMount(tree.root());
        }
        connection.start(config, this::tryRelease, () -> inheriting, operations, remoteInvalidations, caches());
        stats.atimes().start(threads.timer(), threads.workers(), config.commitDelay());
    }

    /**
     * Ships the journal of the previous daemon, commits its writes, and restores its handles and locks. Must precede all operations, and
     * blocks for as long as the supernode is unavailable.
     */
    public void takeOver() {
        Takeover takeover = new Takeover(
                store, stats, files, directories, locks, homes, unsynced, errors, quotas, budget, threads.workers());
        takeover.run(() -> connection.recoverJournal(config, caches()));
        inheriting = false;
    }

    /** Leaves a successor as little as possible to recover. Nothing depends on this, so the process may exit at any point of it. */
    public void prepareHandover() {
        flusher.commitAllNow();
        stats.atimes().flush();
        names.returnLeases();
    }

    /** Runs the task after a short delay, so that several reports are batched. */
    private void runSoon(Runnable task) {
        ScheduledFuture<?> unused = threads.timer()
                .schedule(() -> threads.workers().execute(task), ABANDONED_DELAY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Called when the inode's last link was removed. Returns whether this mount does not hold it open, and so can never open it
     * again.
     */
    boolean tryRelease(InodeId inode) {
        if (inheriting) {
            return false;
        }
        // Check this first: once a create has finished, its file shows up among the open files.
        boolean mayBeCreating = files.mayBeCreating(inode);
        return stats.tryRelease(inode) && !mayBeCreating && !directories.holds(inode);
    }

    /** The caches, as directory leases see them. */
    private MountCaches caches() {
        return new FileSystemCaches(inodes, open, remoteInvalidations);
    }

    /** Registers what is read and written, and what the caches are good for. */
    public void describe(Metrics metrics) {
        metrics.counter("dbfs_read_bytes_total", "Bytes read by applications.", readBytes::sum);
        metrics.counter("dbfs_written_bytes_total", "Bytes written by applications.", writtenBytes::sum);
        connection.system().describe(metrics);
        buffers.describe(metrics);
        sources.describe(metrics);
        inodes.counts().describe(metrics, "attributes");
        nameCaches.counts().describe(metrics, "names");
    }

    /** What the mount gets of the tree. */
    public ExportedTree tree() {
        return tree;
    }

    /** Where the supernode is now. */
    public SupernodeAddresses supernodes() {
        return connection.system().addresses();
    }

    /** Returns this filesystem with its snapshots, and with its operations listed while they wait. Files keep their set-ID bits. */
    public FileSystem tracked() {
        return tracked(Optional.of(Name.of(SnapshotNames.DIRECTORY)), FilePrivileges.SHOWN);
    }

    /**
     * As {@link #tracked()}, for the kernel, which must not run the programs in snapshots with their privileges.
     *
     * @param snapshotDirectory the name of the unlisted directory of snapshots; empty for none
     */
    public FileSystem forKernel(Optional<Name> snapshotDirectory) {
        return tracked(snapshotDirectory, FilePrivileges.HIDDEN);
    }

    /** Returns the snapshot with this name or time, with the live inode numbers and the real modes; ENOENT if there is none. */
    public FileSystem snapshot(String reference) {
        return new TrackedFileSystem(snapshots.ofOne(this, reference), operations);
    }

    private FileSystem tracked(Optional<Name> snapshotDirectory, FilePrivileges privileges) {
        return new TrackedFileSystem(snapshots.addTo(this, snapshotDirectory, privileges), operations);
    }

    /**
     * Waits until {@link #statFilesystem} covers the whole system. Shortly after a start, neither the nodes nor a new supernode
     * leader have received every report. Returns false on timeout.
     */
    public boolean awaitStatistics(Duration timeout) throws InterruptedException {
        return statistics.awaitComplete(timeout, threads.timer(), threads.workers());
    }

    /**
     * Releases off-heap buffers that were not used since the last call, for the garbage collector to free. Returns their size in
     * bytes.
     */
    public long trimBuffers() {
        return buffers.trim();
    }

    /** Flushes access times at once, for tests. */
    public void flushAccessTimes() {
        stats.atimes().flush();
    }

    @Override
    public InodeId root() {
        return tree.root();
    }

    @Override
    public Entry lookup(Caller caller, InodeId parent, Name name) {
        return names.lookup(caller, parent, name);
    }

    @Override
    public Entry lookupSelf(Caller caller, InodeId inode) {
        return names.lookupSelf(inode);
    }

    @Override
    public Entry lookupParent(Caller caller, InodeId directory) {
        return names.lookupParent(caller, directory);
    }

    @Override
    public void forget(InodeId inode, long lookups) {
        // No state is kept for the kernel's references, because inode ids are never reused.
    }

    @Override
    public void attach(KernelCache cache) {
        notices.attach(cache);
        nameNotices.attach(cache);
        // Only a successor has open files by now. It does not know which changes of them the kernel has missed.
        open.forEach(file -> notices.pages(file.inode()));
    }

    @Override
    public long attributesValidNanos(InodeId inode) {
        return stats.forKernelNanos(inode);
    }

    @Override
    public long missingValidNanos(InodeId parent, Name name) {
        return names.missingForKernelNanos(parent, name);
    }

    @Override
    public Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle) {
        return stats.of(inode);
    }

    @Override
    public Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        return changes.apply(caller, inode, change);
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        return names.readLink(caller, inode);
    }

    @Override
    public Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        return names.makeNode(caller, parent, name, mode, device);
    }

    @Override
    public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        return names.makeDirectory(caller, parent, name, mode);
    }

    @Override
    public Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        return names.makeSymlink(caller, parent, name, target);
    }

    @Override
    public Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        return names.link(caller, inode, newParent, newName);
    }

    @Override
    public void unlink(Caller caller, InodeId parent, Name name) {
        names.unlink(caller, parent, name);
    }

    @Override
    public void removeDirectory(Caller caller, InodeId parent, Name name) {
        names.removeDirectory(caller, parent, name);
    }

    @Override
    public void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
        names.rename(caller, parent, name, newParent, newName, mode);
    }

    @Override
    public Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        return files.create(caller, parent, name, mode, new OpenFlags(flags));
    }

    @Override
    public Created createUnnamed(Caller caller, InodeId parent, int mode, int flags) {
        return files.createUnnamed(caller, parent, mode, new OpenFlags(flags));
    }

    @Override
    public Opened open(Caller caller, InodeId inode, int flags) {
        return files.open(caller, inode, new OpenFlags(flags));
    }

    @Override
    public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
        int count = transfers.read(handle, offset, target);
        readBytes.add(count);
        return count;
    }

    @Override
    public long contentsVersion(HandleId handle) {
        return files.contentsVersion(handle);
    }

    @Override
    public void readAnswered(InodeId inode) {
        notices.gate().answered(inode);
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        int count = source.remaining();
        transfers.write(caller, handle, offset, source, flags);
        writtenBytes.add(count);
    }

    @Override
    public void writePages(Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source) {
        int count = source.remaining();
        transfers.writePages(caller.intent(), handle, offset, source);
        writtenBytes.add(count);
    }

    @Override
    public void flush(InodeId inode, HandleId handle) {
        files.flush(handle);
    }

    @Override
    public void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        files.fsync(handle);
    }

    @Override
    public void release(InodeId inode, HandleId handle) {
        files.release(handle);
    }

    @Override
    public void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        files.allocate(caller, handle, mode, offset, length);
    }

    @Override
    public long seek(InodeId inode, HandleId handle, long offset, Whence whence) {
        return files.seek(handle, offset, whence);
    }

    @Override
    public long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
        return copies.copyRange(caller, source, target, lengthBytes);
    }

    @Override
    public void attach(RequestOrder order) {
        locks.attach(order);
    }

    @Override
    public void closing(HandleId handle) {
        files.closing(handle);
    }

    @Override
    public boolean keepsLocks() {
        return true;
    }

    @Override
    public Optional<Lock> testLock(LockOwner owner, Lock lock) {
        return files.testLock(owner, lock);
    }

    @Override
    public PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
        return files.lock(owner, lock, waits);
    }

    @Override
    public void unlock(LockOwner owner, Lock lock) {
        files.unlock(owner, lock);
    }

    @Override
    public Runnable closingOwner(LockOwner owner) {
        return locks.closingOwner(owner);
    }

    @Override
    public HandleId openDirectory(Caller caller, InodeId directory) {
        return directories.open(caller, directory);
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        directories.read(caller, directory, handle, cookie, sink);
    }

    @Override
    public void releaseDirectory(InodeId directory, HandleId handle) {
        directories.release(directory, handle);
    }

    @Override
    public void fsyncDirectory(Caller caller, InodeId directory, HandleId handle, boolean dataOnly) {
        directories.fsync(handle);
        trees.syncClosed(directory);
    }

    @Override
    public void sync(Caller caller) {
        trees.syncAll();
    }

    @Override
    public Statistics statFilesystem(Caller caller, InodeId inode) {
        return quotas.narrow(statistics.get(stats.cachedReplicas(inode)), inode);
    }

    @Override
    public void requireRoom(InodeId directory, long bytes) {
        quotas.requireRoom(directory, bytes);
    }

    @Override
    public QuotaAccess quotas() {
        return quotas.access();
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        return xattrs.get(caller, inode, name);
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        return xattrs.list(caller, inode);
    }

    @Override
    public void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        xattrs.set(caller, inode, name, value, mode);
    }

    @Override
    public void removeXattr(Caller caller, InodeId inode, byte[] name) {
        xattrs.remove(caller, inode, name);
    }

    @Override
    public ObjectAccess objects() {
        return objects;
    }

    @Override
    public OwnerIndex owners() {
        return owned;
    }

    @Override
    public void evictCaches() {
        eviction.run();
    }

    @Override
    public InodeFlags getFlags(InodeId inode) {
        return flags.get(inode);
    }

    @Override
    public void setFlags(Caller caller, InodeId inode, InodeFlags wanted) {
        flags.set(caller, inode, wanted);
    }

    @Override
    public void close() {
        operations.setHard(false);
        // First: during an outage, each of the other steps can take all the time that the process has left.
        connection.drainJournal();
        flusher.flushAll(config.operationTimeout());
        homes.releaseAbandoned();
        stats.atimes().flush();
        locks.close();
        try {
            trees.close();
        } catch (FsException e) {
            LOG.warn("some closed files are on fewer disks than min_replicas requires: {}", e.getMessage());
        }
        connection.close();
    }
}
