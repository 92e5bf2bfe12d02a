package io.dbfs.client.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.client.connection.LocksClient;
import io.dbfs.client.lock.DelegationModelTest.Bug;
import io.dbfs.client.lock.LockOwners.Owner;
import io.dbfs.client.lock.ModelLockCluster.Cell;
import io.dbfs.client.model.LockConflict;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockRenewal;
import io.dbfs.client.model.LockRequest;
import io.dbfs.client.takeover.LockRecords;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.MemoryImage;
import io.dbfs.common.takeover.RecordKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A mount for {@link DelegationModelTest}: the real {@link ClusterLocks}, with a simulated network, threads and write buffer. */
final class ModelLockMount implements LocksClient {
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    final long holder;
    final List<Runnable> tasks = new ArrayList<>();
    ClusterLocks locks;
    boolean partitioned;
    boolean losesNextReply;

    /** The number of leases that have expired. Locks from before an expiry are void. */
    int expiries;

    private final ModelLockCluster cluster;
    private final Map<InodeId, Dirty> dirty = new HashMap<>();
    private final MemoryImage memory = new MemoryImage(1 << 20);
    private long clockNanos;

    private static final class Dirty {
        final Map<Cell, Long> values = new HashMap<>();
        CompletableFuture<Void> committed = new CompletableFuture<>();
        boolean stalled;
    }

    ModelLockMount(ModelLockCluster cluster, long holder) {
        this.cluster = cluster;
        this.holder = holder;
        this.locks = startDaemon();
    }

    private ClusterLocks startDaemon() {
        ClusterLocks daemon = new ClusterLocks(
                this,
                inode -> {},
                cluster.bug == Bug.RETURN_DOES_NOT_COMMIT ? inode -> {} : this::commit,
                true,
                holder,
                new LockTimeouts(Duration.ofSeconds(10), false, this::clock),
                tasks::add,
                tasks::add,
                Thread::new,
                new LockRecords(KeptStore.open(memory), new ClusterId(1)));
        // This stops only the renewal thread and its pauses, because there is no lease yet.
        daemon.close();
        return daemon;
    }

    private long clock() {
        if (!partitioned || cluster.bug != Bug.DELEGATION_OUTLIVES_LEASE) {
            clockNanos = cluster.nanos;
        }
        return clockNanos;
    }

    /** Replaces the daemon in the steps of {@link FileLocks#restore}. The owners that are not {@code alive} are released. */
    void crash(Set<Owner> alive) {
        heal();
        tasks.clear();
        dirty.values().forEach(file -> file.committed = new CompletableFuture<>());
        cancelClusterWaits();
        locks = startDaemon();
        KeptStore store = locks.records().store();
        List<LockRecords.InheritedDelegation> delegations =
                cluster.bug == Bug.TAKEOVER_FORGETS_DELEGATIONS ? List.of() : LockRecords.claimDelegations(store);
        delegations.forEach(locks.delegations()::restore);
        List<LockRecords.InheritedHold> holds = LockRecords.claimHolds(store);
        if (!holds.isEmpty()) {
            locks.restore(holds);
        }
        runTasks();
        ModelLockCluster.FILES.forEach(this::commit);
        delegations.forEach(locks::returnInherited);
        holds.stream()
                .map(hold -> new Owner(hold.inode(), hold.number()))
                .filter(owner -> !alive.contains(owner))
                .forEach(locks::releaseInherited);
        LockRecords.claimUnlocks(store).forEach(locks::restore);
        store.settle();
    }

    /** The real client finds these tickets under the intents of their requests. */
    private void cancelClusterWaits() {
        for (InodeId inode : ModelLockCluster.FILES) {
            cluster.machine.table(inode.value()).waiting().stream()
                    .filter(wait -> wait.ticket() > 0 && wait.wanted().owner().holder() == holder)
                    .forEach(wait -> cluster.machine.cancel(holder, inode.value(), wait.ticket()));
        }
    }

    void heal() {
        partitioned = false;
        losesNextReply = false;
    }

    void renew() {
        var _ = locks.renewals().round();
    }

    void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove(0).run();
        }
    }

    /** The uncommitted writes are lost, and must never appear. */
    void expired() {
        expiries++;
        dirty.values()
                .forEach(file -> file.values.forEach((cell, value) ->
                        cluster.expected.replace(cell, value, cluster.committed.getOrDefault(cell, 0L))));
    }

    long read(Cell cell) {
        return dirty.getOrDefault(cell.inode(), new Dirty())
                .values
                .getOrDefault(cell, cluster.committed.getOrDefault(cell, 0L));
    }

    void write(Cell cell, long value) {
        dirty.computeIfAbsent(cell.inode(), first -> new Dirty()).values.put(cell, value);
    }

    CompletableFuture<Void> committed(InodeId inode) {
        Dirty file = dirty.get(inode);
        return file == null || cluster.bug == Bug.UNLOCKED_WRITES_ARE_NOT_FENCED ? DONE : file.committed;
    }

    CompletableFuture<Void> backlog(InodeId inode) {
        Dirty file = dirty.get(inode);
        return file != null && file.stalled ? file.committed : DONE;
    }

    void commit(InodeId inode) {
        Dirty file = dirty.get(inode);
        if (file == null) {
            return;
        }
        file.stalled = true;
        requireReachable();
        if (passesFence(inode)) {
            cluster.committed.putAll(file.values);
        }
        dirty.remove(inode);
        file.committed.complete(null);
    }

    private boolean passesFence(InodeId inode) {
        try {
            return locks.ledger()
                    .fence(inode)
                    .map(fence -> fence.lease() == cluster.machine.leaseOf(holder))
                    .orElse(true);
        } catch (FsException lost) {
            assertEquals(Errno.EIO, lost.errno());
            return false;
        }
    }

    /** Returns the number of records that a successor would inherit. */
    int keptRecords() {
        KeptStore store = KeptStore.open(memory.copy());
        return Stream.of(RecordKind.values())
                .mapToInt(kind -> store.inherited(kind).size())
                .sum();
    }

    private void requireReachable() {
        if (partitioned) {
            throw new FsException(Errno.ETIMEDOUT);
        }
    }

    @Override
    public LockOutcome execute(Intent intent, LockRequest request) {
        requireReachable();
        LockOutcome outcome = cluster.execute(request);
        if (losesNextReply) {
            losesNextReply = false;
            throw new FsException(Errno.ETIMEDOUT);
        }
        return outcome;
    }

    @Override
    public LockEvents keep(LockRenewal renewal, Duration timeout) {
        requireReachable();
        return cluster.keep(renewal);
    }

    @Override
    public Optional<LockConflict> test(long from, InodeId inode, long owner, Lock lock) {
        throw new UnsupportedOperationException("F_GETLK");
    }

    @Override
    public void settled(long from, long inquiry) {
        throw new UnsupportedOperationException("every inquiry is a recall");
    }
}
