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
import io.dbfs.client.inode.AtimePolicy;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.EofPageGuard;
import io.dbfs.client.inode.FileFactory;
import io.dbfs.client.inode.FileQuotas;
import io.dbfs.client.inode.FileTable;
import io.dbfs.client.inode.InodeCache;
import io.dbfs.client.inode.NameQuotas;
import io.dbfs.client.inode.OpenFiles;
import io.dbfs.client.inode.QuotaLedger;
import io.dbfs.client.inode.UnsyncedFiles;
import io.dbfs.client.lease.MountCaches;
import io.dbfs.client.lock.FileLocks;
import io.dbfs.client.lock.LockTimeouts;
import io.dbfs.client.operations.AttributeChanges;
import io.dbfs.client.operations.CacheEviction;
import io.dbfs.client.operations.Directories;
import io.dbfs.client.operations.FileCreation;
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
import io.dbfs.client.takeover.HandleRecords;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, starts and closes the components of a mount. Only {@link DbfsFileSystem} holds it; a component receives its
 * collaborators in its constructor.
 */
final class MountAssembly {
    private static final Logger LOG = LoggerFactory.getLogger(MountAssembly.class);

    /** Abandoned chunks are collected for this long and then reported in one request. */
    private static final Duration ABANDONED_DELAY = Duration.ofSeconds(1);

    private static final TimeSource TIME = TimeSource.SYSTEM;

    private final MountConfig config;
    final MountConnection connection;
    final MountThreads threads;
    private final HeapBudget budget;
    private final KeptStore store;
    final ExportedTree tree;

    // These components implement the operations.
    final AttributeService stats;
    final AttributeChanges changes;
    final NameOperations names;
    final Directories directories;
    final FileOperations files;
    final FileCreation creation;
    final FileTransfers transfers;
    final RangeCopies copies;
    final FileLocks locks;
    final TreeSync trees;
    final XattrOperations xattrs;
    final FlagOperations flags;
    final ObjectOperations objects;
    final OwnedNames owned;
    final StatfsCache statistics;
    final FileQuotas quotas;
    final CacheEviction eviction;
    final SnapshotFileSystems snapshots;

    // The operations share this state.
    private final InodeCache inodes;
    private final NameCaches nameCaches;
    private final KernelPages kernelPages = new KernelPages();
    final KernelNotices notices;
    final NameNotices nameNotices;
    private final RemoteInvalidations remoteInvalidations;
    private final UnseenErrors errors;
    final OperationsInFlight operations = new OperationsInFlight(System::nanoTime);
    private final ReadSources sources = new ReadSources();
    final CacheValidity validity;
    final MountBuffers buffers;
    final HomeClusters homes;
    final Flusher flusher;
    final OpenFiles open = new OpenFiles();
    final UnsyncedFiles unsynced;

    /** The files that an earlier daemon had open are not known yet. */
    private volatile boolean inheriting;

    MountAssembly(MountConfig config, MountConnection connection, HeapBudget budget, KeptStore store) {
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
        InvalidationSubscriptions subscriptions = connection.system().subscriptions();

        this.validity = new CacheValidity(
                nanoTime,
                config.attributeValidity(),
                config.entryValidity(),
                subscriptions.names(),
                subscriptions::contents);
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
                subscriptions,
                stats,
                buffers.blocks(),
                kernelPages,
                notices,
                () -> CallDeadline.after(config.operationTimeout(), nanoTime));
        HandleRecords handles = HandleRecords.live(store);
        FileTable table = new FileTable(open, unsynced, factory, budget, handles, session::releaseOrphan);
        this.files = new FileOperations(names, stats, table, kernelPages, eofPages, statistics, locks, xattrs, quotas);
        this.creation = new FileCreation(names, stats, table, files);
        this.trees = new TreeSync(table, errors, stats, supernode, tree.root());
        this.transfers = new FileTransfers(files, stats, kernelPages, notices, eofPages, locks, quotas);
        this.copies = new RangeCopies(files, eofPages, quotas);
        this.changes = new AttributeChanges(names, files, stats, TIME.wallClock());
        this.directories = new Directories(
                supernode, nameCaches, stats, budget, threads.listings(), handles, session::releaseOrphan);
        this.flags = new FlagOperations(names, files, stats, notices);
        this.objects = new ObjectOperations(supernode, clusters, names, creation, files, stats);
        this.snapshots = newSnapshotFileSystems(factory);
        this.owned = new OwnedNames(supernode, stats);
        this.remoteInvalidations = new RemoteInvalidations(open, notices, nameNotices, eofPages, nameCaches, tree);
    }

    private FileLocks newFileLocks(Session session, EofPageGuard eofPages) {
        return new FileLocks(
                session.lockHolder(),
                /* requestsDelegations= */ !config.shipDelay().isZero(),
                open,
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
                connection.timing().minUploadTimeout(),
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
                creation,
                copies,
                objects,
                budget,
                threads.timer(),
                threads.workers(),
                TIME.wallClock(),
                store);
    }

    void start() {
        inheriting = store.newest(RecordKind.SESSION).isPresent();
        if (!inheriting) {
            notices.newMount(tree.root());
        }
        connection.start(config, this::tryRelease, () -> inheriting, operations, remoteInvalidations, caches(), homes);
        stats.atimes().start(threads.timer(), threads.workers(), config.commitDelay());
    }

    void takeOver() {
        Takeover takeover = new Takeover(
                store, stats, files, directories, locks, homes, unsynced, errors, quotas, budget, threads.workers());
        takeover.run(() -> connection.recoverJournal(config, caches(), homes));
        inheriting = false;
    }

    void prepareHandover() {
        flusher.commitAllNow();
        stats.atimes().flush();
        names.returnLeases();
    }

    /** Runs the task after a short delay, so that several reports are batched. */
    private void runSoon(Runnable task) {
        ScheduledFuture<?> _ = threads.timer()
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
        boolean mayBeCreating = creation.mayBeCreating(inode);
        return stats.tryRelease(inode) && !mayBeCreating && !directories.holds(inode);
    }

    /** The caches, as directory leases see them. */
    private MountCaches caches() {
        return new FileSystemCaches(inodes, open, remoteInvalidations);
    }

    void describe(Metrics metrics) {
        connection.system().describe(metrics);
        buffers.describe(metrics);
        sources.describe(metrics);
        inodes.counts().describe(metrics, "attributes");
        nameCaches.counts().describe(metrics, "names");
    }

    void close() {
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
