package io.dbfs.client;

import io.dbfs.client.attributes.AtimePolicy;
import io.dbfs.client.attributes.AttributeService;
import io.dbfs.client.attributes.InodeCache;
import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.KernelNotices;
import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.coherence.NameNotices;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.connection.Session;
import io.dbfs.client.connection.Watches;
import io.dbfs.client.file.FileServices;
import io.dbfs.client.file.UnseenErrors;
import io.dbfs.client.handle.EofPageGuard;
import io.dbfs.client.handle.FileFactory;
import io.dbfs.client.handle.FileTable;
import io.dbfs.client.handle.KernelView;
import io.dbfs.client.handle.OpenFiles;
import io.dbfs.client.handle.UnsyncedFiles;
import io.dbfs.client.inflight.OperationsInFlight;
import io.dbfs.client.kept.HandleRecords;
import io.dbfs.client.lease.MountCaches;
import io.dbfs.client.lock.FileLocks;
import io.dbfs.client.lock.LockTimeouts;
import io.dbfs.client.namespace.Directories;
import io.dbfs.client.namespace.NameCaches;
import io.dbfs.client.namespace.NameOperations;
import io.dbfs.client.namespace.OwnedNames;
import io.dbfs.client.operations.AttributeChanges;
import io.dbfs.client.operations.CacheEviction;
import io.dbfs.client.operations.FileOperations;
import io.dbfs.client.operations.FileTransfers;
import io.dbfs.client.operations.FlagOperations;
import io.dbfs.client.operations.ObjectOperations;
import io.dbfs.client.operations.RangeCopies;
import io.dbfs.client.operations.RemoteInvalidations;
import io.dbfs.client.operations.StatfsCache;
import io.dbfs.client.operations.TreeSync;
import io.dbfs.client.operations.XattrOperations;
import io.dbfs.client.quota.FileQuotas;
import io.dbfs.client.quota.NameQuotas;
import io.dbfs.client.quota.QuotaLedger;
import io.dbfs.client.read.ReadServices;
import io.dbfs.client.read.ReadSources;
import io.dbfs.client.snapshot.SnapshotServices;
import io.dbfs.client.upload.HomeClusters;
import io.dbfs.client.write.DurableVersions;
import io.dbfs.client.write.Flusher;
import io.dbfs.client.write.WriteServices;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the components of a mount's filesystem and connects them to each other. */
final class MountParts {
    private static final Logger LOG = LoggerFactory.getLogger(MountParts.class);

    /** Abandoned chunks are collected for this long and then reported in one request. */
    private static final Duration ABANDONED_DELAY = Duration.ofSeconds(1);

    final AttributeService stats;
    final NameOperations names;
    final FileOperations files;
    final FileTransfers transfers;
    final RangeCopies copies;
    final TreeSync trees;
    final UnseenErrors errors;
    final UnsyncedFiles unsynced;
    final AttributeChanges changes;
    final FlagOperations flags;
    final OwnedNames owned;
    final ObjectOperations objects;
    final Directories directories;
    final XattrOperations xattrs;
    final StatfsCache statistics;
    final FileLocks locks;
    final MountBuffers buffers;
    final CacheValidity validity;
    final KernelNotices notices;
    final NameNotices nameNotices;
    final RemoteInvalidations remoteInvalidations;
    final OperationsInFlight operations = new OperationsInFlight(System::nanoTime);
    final ExportedTree tree;
    final SnapshotServices snapshots;
    final FileQuotas quotas;
    final CacheEviction eviction;

    private final MountThreads threads;
    final HomeClusters homes;
    final Flusher flusher;
    private final Duration operationTimeout;
    private final ReadSources sources = new ReadSources();
    final OpenFiles open = new OpenFiles();
    private final InodeCache inodes;
    private final NameCaches nameCaches;

    /** The files that an earlier daemon had open are not known yet. */
    volatile boolean inheriting;

    MountParts(MountServices services, MountConfig config) {
        this.threads = services.threads();
        this.operationTimeout = config.operationTimeout();
        LongSupplier nanoTime = services.time().monotonic();
        NamesClient supernode = services.names();
        Session session = services.connection().session();
        this.tree = session.tree();
        Watches watches = services.connection().watches();

        this.validity = new CacheValidity(
                nanoTime, config.attributeValidity(), config.entryValidity(), watches.names(), watches::contents);
        this.inodes = new InodeCache(validity);
        this.errors = new UnseenErrors(services.store());
        this.unsynced = new UnsyncedFiles(services.store());
        this.buffers = MountBuffers.of(config, services.store());
        KernelPages kernelPages = new KernelPages();
        this.flusher =
                new Flusher(threads.workers(), threads.retries(), threads.timer(), nanoTime, config.commitDelay());
        this.notices = new KernelNotices(threads.notices(), threads.urgentNotices(), nanoTime);
        this.nameNotices = new NameNotices(threads.notices(), threads.urgentNotices(), nanoTime);
        EofPageGuard eofPages = new EofPageGuard(notices, nanoTime);
        this.stats = new AttributeService(
                supernode,
                services.clusters(),
                inodes,
                open,
                eofPages,
                notices.linkRemovals(),
                services.time().wallClock(),
                tree.readOnly() ? AtimePolicy.NEVER : new AtimePolicy(config.accessTimes(), config.directoryTimes()));
        this.locks = fileLocks(services, config, stats, kernelPages, eofPages);
        operations.setHard(config.hard());
        operations.reportAlso(() ->
                Stream.concat(locks.slow().stream(), flusher.stalled().stream()).toList());
        this.statistics = new StatfsCache(supernode, nanoTime);
        this.homes = homeClusters(services);
        FileFactory factory = new FileFactory(
                homes,
                readServices(config),
                new WriteServices(
                        fileServices(config, kernelPages, services), flusher, new DurableVersions(), locks::fence));
        this.nameCaches = new NameCaches(supernode, validity, stats, nameNotices);
        QuotaLedger ledger = new QuotaLedger(new MountQuotas(services.connection(), supernode, flusher), nanoTime);
        this.quotas = new FileQuotas(ledger, stats);
        this.names = new NameOperations(
                supernode, nameCaches, stats, nameNotices, new NameQuotas(ledger, supernode, stats, tree));
        this.xattrs = new XattrOperations(supernode, names, stats);
        KernelView kernel = new KernelView(kernelPages, notices, eofPages);
        this.eviction = new CacheEviction(
                supernode,
                watches,
                stats,
                buffers.blocks(),
                kernel,
                () -> CallDeadline.after(operationTimeout, nanoTime));
        HandleRecords handles = HandleRecords.live(services.store());
        FileTable table = new FileTable(open, unsynced, factory, services.budget(), handles, session::releaseOrphan);
        this.files = new FileOperations(names, stats, table, kernel, statistics, locks, xattrs, quotas);
        this.trees = new TreeSync(table, errors, stats, supernode, tree.root());
        this.transfers = new FileTransfers(files, stats, kernel, locks, quotas);
        this.copies = new RangeCopies(files, kernel, quotas);
        this.changes = new AttributeChanges(names, files, stats, services.time().wallClock());
        this.directories = new Directories(
                supernode, nameCaches, stats, services.budget(), threads.listings(), handles, session::releaseOrphan);
        this.flags = new FlagOperations(names, files, stats, notices);
        this.objects = new ObjectOperations(supernode, services.clusters(), names, files, stats);
        this.snapshots = snapshotServices(services, factory);
        this.owned = new OwnedNames(supernode, stats);
        this.remoteInvalidations = new RemoteInvalidations(open, notices, nameNotices, eofPages, nameCaches, tree);
    }

    private static FileLocks fileLocks(
            MountServices services,
            MountConfig config,
            AttributeService stats,
            KernelPages pages,
            EofPageGuard eofPages) {
        return new FileLocks(
                services.connection().session().lockHolder(),
                new LockTimeouts(
                        config.operationTimeout(),
                        config.hard(),
                        services.time().monotonic()),
                services.threads().workers(),
                DaemonThreads.factory("dbfs-locks"),
                stats,
                pages,
                eofPages,
                services.store());
    }

    private HomeClusters homeClusters(MountServices services) {
        return new HomeClusters(
                services.clusters(),
                services.transports(),
                statistics::isReleasing,
                this::runSoon,
                operationTimeout,
                services.time());
    }

    private SnapshotServices snapshotServices(MountServices services, FileFactory factory) {
        return new SnapshotServices(
                services.connection().snapshots(),
                factory,
                files,
                copies,
                objects,
                services.budget(),
                threads.timer(),
                threads.workers(),
                services.time().wallClock(),
                services.store());
    }

    private FileServices fileServices(MountConfig config, KernelPages kernelPages, MountServices services) {
        return new FileServices(
                buffers.written(),
                services.budget(),
                config.writeLimits(),
                kernelPages,
                inodes,
                services.time(),
                services.store(),
                errors);
    }

    private ReadServices readServices(MountConfig config) {
        return new ReadServices(
                buffers.blocks(), buffers.readAhead(), config.fileReadAheadBytes(), sources, stats::forgetMap);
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
    MountCaches caches() {
        return new FileSystemCaches(inodes, open, remoteInvalidations);
    }

    /** Registers the metrics of the buffers and caches. */
    void describe(Metrics metrics) {
        buffers.describe(metrics);
        sources.describe(metrics);
        inodes.counts().describe(metrics, "attributes");
        nameCaches.counts().describe(metrics, "names");
    }

    /** Returns false if the statistics do not cover the whole system in time. */
    boolean awaitStatistics(Duration timeout) throws InterruptedException {
        return statistics.awaitComplete(timeout, threads.timer(), threads.workers());
    }

    /** Flushes all pending changes and releases the locks, before the connection closes. */
    void close() {
        flusher.flushAll(operationTimeout);
        homes.releaseAbandoned();
        stats.atimes().flush();
        locks.close();
        try {
            trees.close();
        } catch (FsException e) {
            LOG.warn("some closed files are on fewer disks than min_replicas requires: {}", e.getMessage());
        }
    }
}
