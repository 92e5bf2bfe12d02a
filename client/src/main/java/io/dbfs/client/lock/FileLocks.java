package io.dbfs.client.lock;

import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.coherence.PageInvalidation;
import io.dbfs.client.contents.HomeCluster;
import io.dbfs.client.contents.LockFences;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.EofPageGuard;
import io.dbfs.client.inode.OpenFile;
import io.dbfs.client.inode.OpenFiles;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockFence;
import io.dbfs.client.takeover.LockRecords;
import io.dbfs.common.ClusterId;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.FileSystem.PendingLock;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.RequestOrder;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.rpc.request.SlowWait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * File locks, which the files' home clusters keep or delegate. A new owner sees everything the previous one wrote, because
 * data is committed before its lock leaves this mount. Thread-safe; blocks, but never for the time another owner holds a lock.
 */
public final class FileLocks {
    private static final Logger LOG = LoggerFactory.getLogger(FileLocks.class);
    private static final int RELEASE_THREADS = 8;

    private final long holder;
    private final boolean requestsDelegations;
    private final OpenFiles openFiles;
    private final LockTimeouts timeouts;
    private final Executor workers;
    private final ThreadFactory renewerThreads;
    private final AttributeService stats;
    private final KernelPages kernelPages;
    private final EofPageGuard eofPages;
    private final ConcurrentMap<ClusterId, ClusterLocks> clusters = new ConcurrentHashMap<>();
    private final OwnerLocks owners;
    private final KeptStore store;

    /** {@code renewerThreads} creates the threads that renew leases; one runs per cluster while files there are locked. */
    public FileLocks(
            long holder,
            boolean requestsDelegations,
            OpenFiles openFiles,
            LockTimeouts timeouts,
            Executor workers,
            ThreadFactory renewerThreads,
            AttributeService stats,
            KernelPages kernelPages,
            EofPageGuard eofPages,
            KeptStore store) {
        this.store = store;
        this.holder = holder;
        this.requestsDelegations = requestsDelegations;
        this.openFiles = openFiles;
        this.timeouts = timeouts;
        this.workers = workers;
        this.renewerThreads = renewerThreads;
        this.stats = stats;
        this.kernelPages = kernelPages;
        this.eofPages = eofPages;
        this.owners = new OwnerLocks(workers, store.firstNumber());
    }

    /** Sets the order in which the kernel sent its requests. */
    public void attach(RequestOrder requests) {
        owners.attach(requests);
    }

    private ClusterLocks at(HomeCluster home) {
        return clusters.computeIfAbsent(
                home.id(),
                id -> new ClusterLocks(
                        home.contents().locks(),
                        owners::settle,
                        inode -> commit(home, inode),
                        requestsDelegations,
                        holder,
                        timeouts,
                        workers,
                        newReleaseThreads(),
                        renewerThreads,
                        new LockRecords(store, id)));
    }

    /** Each cluster has its own, so that an outage of one does not delay the others. They exit when they are idle. */
    private Executor newReleaseThreads() {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                RELEASE_THREADS, RELEASE_THREADS, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), renewerThreads);
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    private void commit(HomeCluster home, InodeId inode) {
        // The cluster grants a lock with the file's attributes, so it must have what was deferred under a lease.
        home.contents().storeDeferred(inode);
        OpenFile file = openFiles.get(inode);
        if (file != null) {
            file.writer().flush();
        }
    }

    /** A handle that was taken over from an earlier daemon. */
    public record Reopened(OpenFile file, HomeCluster home, HeapBudget.Account account) {}

    /**
     * Continues the locks of an earlier daemon.
     *
     * @return releases the locks of owners that had ended; must run after the data that was written under them is committed
     */
    public Runnable restore(Map<HandleId, Reopened> open, Function<ClusterId, HomeCluster> homes) {
        // Delegations come first, because the renewal of the lease can recall them.
        List<LockRecords.InheritedDelegation> delegations = LockRecords.claimDelegations(store);
        delegations.forEach(
                inherited -> at(homes.apply(inherited.cluster())).delegations().restore(inherited));
        List<LockRecords.InheritedHold> holds = LockRecords.claimHolds(store);
        holds.stream()
                .collect(Collectors.groupingBy(LockRecords.InheritedHold::cluster))
                .forEach((cluster, held) -> at(homes.apply(cluster)).restore(held));
        Map<LockOwners.Owner, ClusterId> ended = new HashMap<>();
        holds.forEach(hold -> ended.put(new LockOwners.Owner(hold.inode(), hold.number()), hold.cluster()));
        List<KeptRecord> obsolete = new ArrayList<>();
        for (LockRecords.InheritedMapping inherited : LockRecords.claimMappings(store)) {
            LockRecords.Mapping mapping = inherited.mapping();
            LockOwners.Owner owner = new LockOwners.Owner(mapping.inode(), mapping.number());
            Set<HandleId> handles =
                    mapping.handles().stream().filter(open::containsKey).collect(Collectors.toSet());
            if (handles.isEmpty() || (mapping.retired() && !ended.containsKey(owner))) {
                ended.put(owner, inherited.cluster());
                obsolete.add(inherited.record());
            } else {
                Reopened any =
                        Objects.requireNonNull(open.get(handles.iterator().next()));
                owners.restore(inherited, handles, new Locked(any.file(), any.home(), any.account()));
                ended.remove(owner);
            }
        }
        return () -> {
            delegations.forEach(
                    inherited -> at(homes.apply(inherited.cluster())).returnInherited(inherited));
            ended.forEach((owner, cluster) -> at(homes.apply(cluster)).releaseInherited(owner));
            obsolete.forEach(KeptRecord::release);
            LockRecords.claimUnlocks(store)
                    .forEach(unlock -> at(homes.apply(unlock.cluster())).restore(unlock));
        };
    }

    /** EIO if locks on this file were lost: changes that assume the lock could overwrite another owner's data. */
    public void requireKept(OpenFile file) {
        ClusterLocks locks = clusters.get(file.identity().home());
        if (locks != null) {
            locks.requireKept(file.inode());
        }
    }

    /** See {@link LockFences}. */
    public Optional<LockFence> fence(ClusterId home, InodeId inode) {
        ClusterLocks locks = clusters.get(home);
        return locks == null ? Optional.empty() : locks.ledger().fence(inode);
    }

    public Optional<Lock> test(HomeCluster home, LockOwner owner, Lock lock) {
        return owners.test(owner, lock, number -> at(home).test(new LockOwners.Owner(owner.inode(), number), lock));
    }

    /** If the handle was released in the meantime, {@link #closeHandle} must be called again. */
    public PendingLock lock(
            OpenFile file, HomeCluster home, HeapBudget.Account account, LockOwner owner, Lock lock, boolean waits) {
        return owners.lock(new Locked(file, home, account), owner, lock, waits);
    }

    public void unlock(OpenFile file, LockOwner owner, Lock lock) {
        ClusterLocks locks = clusters.get(file.identity().home());
        try {
            if (locks != null && locks.unlockBefore(file.inode(), file.writer().committed())) {
                // Programs on other mounts may read the file without a lock.
                file.writer().startFlush();
            } else {
                file.writer().flush();
            }
        } finally {
            owners.unlock(owner, lock);
        }
    }

    /** See {@link OwnerLocks#closingOwner}. */
    public Runnable closingOwner(LockOwner owner) {
        return owners.closingOwner(owner);
    }

    /** See {@link OwnerLocks#closing}. */
    public void closing(HandleId handle) {
        owners.closing(handle);
    }

    /** See {@link OwnerLocks#closeHandle}. */
    public void closeHandle(HandleId handle) {
        owners.closeHandle(handle);
    }

    /** A locked open file. */
    private final class Locked implements LockedFile {
        private final OpenFile file;
        private final HomeCluster home;
        private final HeapBudget.Account account;

        Locked(OpenFile file, HomeCluster home, HeapBudget.Account account) {
            this.file = file;
            this.home = home;
            this.account = account;
        }

        @Override
        public ClusterLocks locks() {
            return at(home);
        }

        @Override
        public HeapBudget.Account account() {
            return account;
        }

        @Override
        public void commit() {
            FileLocks.this.commit(home, file.inode());
        }

        @Override
        public void commitOrDefer() {
            file.writer().flushOrDefer();
        }

        @Override
        public Future<?> backlog() {
            return file.writer().backlog();
        }

        @Override
        public long stamp() {
            return stats.stamp(home.id());
        }

        @Override
        public void granted(LockEvents.Grant grant, long stamp) {
            if (grant.local()) {
                revalidate(file, grant.contents());
            } else {
                refresh(file, grant.contents(), stamp);
            }
        }
    }

    /** Called when a lock was granted. Drops data cached here and in the kernel if the file has changed. */
    private void refresh(OpenFile file, ContentsAttributes contents, long stamp) {
        stats.update(contents, stamp);
        eofPages.free(file);
        dropOutdatedPages(file, kernelPages.usedAt(file.inode(), contents.version()));
    }

    /**
     * As {@link #refresh}, for a lock under a delegation. Only programs that take no locks can have changed the file since
     * the delegation started, and their commits invalidate the cached attributes.
     */
    private void revalidate(OpenFile file, ContentsAttributes atDelegation) {
        try {
            stats.renew(file, atDelegation);
        } catch (FsException e) {
            // The lock is granted, so the call must succeed. Without cached pages, a read repeats the request.
            LOG.warn("the attributes of the locked file {} are unavailable: {}", file.inode(), e.getMessage());
            kernelPages.lost(file.inode());
        }
        long version = file.contents().version();
        eofPages.free(file);
        dropOutdatedPages(file, kernelPages.usedAtLeast(file.inode(), version));
    }

    private void dropOutdatedPages(OpenFile file, PageInvalidation invalidation) {
        file.validatePages(() -> {
            if (!invalidation.isComplete()) {
                eofPages.dropAllPages(file.inode());
                invalidation.complete();
            }
        });
    }

    /** Requests that have waited for longer than {@link SlowWait#SLOW}. Does not block. */
    public List<SlowWait> slow() {
        return clusters.values().stream()
                .flatMap(cluster -> cluster.slow(SlowWait.SLOW).stream())
                .toList();
    }

    /** Called when the mount closes. */
    public void close() {
        clusters.values().forEach(ClusterLocks::close);
    }
}
