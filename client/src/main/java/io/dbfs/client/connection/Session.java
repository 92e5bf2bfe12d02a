package io.dbfs.client.connection;

import io.dbfs.client.codec.NameCalls;
import io.dbfs.client.codec.SessionCalls;
import io.dbfs.client.model.MountIdentity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.QuotaKinds;
import io.dbfs.client.model.SessionLease;
import io.dbfs.client.model.SessionRenewal;
import io.dbfs.client.model.SessionRenewal.ProfilingRequest;
import io.dbfs.client.takeover.SessionRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.request.OperationsReport;
import io.dbfs.support.host.ProcessProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mount's session at the supernode, kept by a lease. While it lasts, unlinked files that are open here keep their contents.
 * An expired session (after a network partition or a pause) is replaced by a new one. Thread-safe.
 */
public final class Session implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Session.class);
    private static final long BEAT_MILLIS_MAX = 2_000;
    /**
     * This is long enough for an election. Without a limit, a mount that stops after its servers would delay the host's
     * shutdown.
     */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private static final int RELEASES_PER_OPERATION = 1_000;
    /** Orphans beyond this limit are released later, because the supernode lists them again. */
    private static final int RELEASES_QUEUED_MAX = 10_000;

    private final GroupCalls supernode;
    private final MountIdentity identity;
    private final SupernodeAddresses addresses;
    private final SystemIdentity system;
    private final BlockingQueue<InodeId> releases = new ArrayBlockingQueue<>(RELEASES_QUEUED_MAX);
    private final long leaseMillis;
    private final ExportedTree tree;
    private final long lockHolder;
    private final SessionRecords records;
    private final AtomicLong renewals = new AtomicLong();
    private volatile long id;
    private volatile QuotaKinds quotas = QuotaKinds.NONE;
    private final ProcessProbe process;
    private volatile OrphanHolder holder = inode -> false;
    private volatile BooleanSupplier takingOver = () -> true;
    private volatile Supplier<OperationsReport> operations = () -> OperationsReport.NONE;
    private volatile Consumer<Optional<ProfilingRequest>> profiles = order -> {};
    private volatile boolean closed;

    private Session(
            GroupCalls supernode,
            MountIdentity identity,
            SupernodeAddresses addresses,
            SystemIdentity system,
            ProcessProbe process,
            SessionRecords records) {
        this.records = records;
        this.system = system;
        this.process = process;
        this.supernode = supernode;
        this.identity = identity;
        this.addresses = addresses;
        Optional<SessionRecords.Inherited> inherited = records.inherited();
        SessionLease lease = inherited.map(SessionRecords.Inherited::lease).orElseGet(this::begin);
        this.id = lease.session();
        this.leaseMillis = lease.duration().toMillis();
        this.tree = lease.tree();
        this.lockHolder = inherited.map(SessionRecords.Inherited::lockHolder).orElse(id);
        if (inherited.isPresent()) {
            addresses.learn(lease.supernodes());
            // No orphan is released yet, because the handles of the previous daemon are still unknown.
            var _ = renewLease();
        }
        record();
        addresses.listen(current -> record());
    }

    private void record() {
        records.keep(id, lockHolder, leaseMillis, tree, addresses.get());
    }

    /** Opens a session, or continues that of the previous daemon; fails like every request to the supernode. Keeps {@code addresses} and {@code system} up to date. */
    static Session open(
            GroupCalls supernode,
            MountIdentity identity,
            SupernodeAddresses addresses,
            SystemIdentity system,
            ProcessProbe process,
            KeptStore store) {
        return new Session(supernode, identity, addresses, system, process, new SessionRecords(store));
    }

    /**
     * Starts renewing the lease, and releases orphans that are not open here.
     *
     * @param inheriting whether the open files of a previous daemon are still unknown
     * @param reports returns the report of the mount's operations; does not block
     * @param profiler receives the current profiling request, if any, at each renewal
     */
    public void keep(
            ScheduledExecutorService timer,
            OrphanHolder openInodes,
            BooleanSupplier inheriting,
            Supplier<OperationsReport> reports,
            Consumer<Optional<ProfilingRequest>> profiler) {
        holder = openInodes;
        takingOver = inheriting;
        operations = reports;
        profiles = profiler;
        long beat = Math.max(1, Math.min(leaseMillis / 3, BEAT_MILLIS_MAX));
        ScheduledFuture<?> beats = timer.scheduleWithFixedDelay(this::beat, beat, beat, TimeUnit.MILLISECONDS);
        if (beats.isCancelled()) {
            throw new IllegalStateException("session timer is shut down");
        }
    }

    /** The session's id, never 0. Changes after the session has expired. */
    public long id() {
        return id;
    }

    /** Identifies the mount as a holder of file locks. Unlike {@link #id}, it never changes. */
    public long lockHolder() {
        return lockHolder;
    }

    /** Returns the tree that the supernode granted when the mount started. */
    public ExportedTree tree() {
        return tree;
    }

    /** Returns how many times this daemon has renewed the lease and released its closed orphans. */
    public long renewals() {
        return renewals.get();
    }

    /** Releases an unlinked inode after its last close here. */
    public void releaseOrphan(InodeId inode) {
        if (!releases.offer(inode)) {
            LOG.debug("release queue full: orphan {} is released later", inode);
        }
    }

    private void beat() {
        if (closed) {
            return;
        }
        try {
            for (InodeId orphan : renewLease()) {
                if (holder.tryRelease(orphan)) {
                    releaseOrphan(orphan);
                }
            }
            releaseQueued();
            renewals.incrementAndGet();
        } catch (FsException e) {
            if (e.errno() == Errno.EINTR) {
                // This thread is only interrupted when the mount closes.
                return;
            }
            LOG.warn(
                    "the supernode is not responding: the namespace is unavailable, but open files still work."
                            + " If this lasts for `session_lease`, files that were deleted while open on this mount are"
                            + " lost: {}",
                    e.getMessage());
        }
    }

    /** Returns unlinked inodes that this session should release when they are not open. */
    private List<InodeId> renewLease() {
        try {
            SessionRenewal renewal = supernode.call(SessionCalls.keepAlive(
                    id, identity, process, operations.get(), quotas.revision(), takingOver.getAsBoolean()));
            quotas = renewal.quotas();
            system.adopt(renewal.systemId());
            addresses.learn(renewal.supernodes());
            profiles.accept(renewal.profile());
            return renewal.orphans();
        } catch (FsException e) {
            if (e.errno() != Errno.ESTALE) {
                throw e;
            }
            long lost = id;
            id = begin().session();
            record();
            LOG.warn(
                    "session {} timed out and was replaced by {}: files that were deleted while open here may be lost",
                    lost,
                    id);
            return List.of();
        }
    }

    private SessionLease begin() {
        SessionLease lease =
                supernode.call(SessionCalls.open(identity.host(), identity.mountPoint(), identity.version()));
        quotas = lease.quotas();
        system.adopt(lease.systemId());
        addresses.learn(lease.supernodes());
        return lease;
    }

    private void releaseQueued() {
        List<InodeId> batch = new ArrayList<>();
        while (releases.drainTo(batch, RELEASES_PER_OPERATION) > 0) {
            // A file may have been opened again since its last close.
            batch.removeIf(inode -> !holder.tryRelease(inode));
            if (!batch.isEmpty()) {
                // If a release is lost, the supernode lists the inode again.
                var _ = supernode.call(NameCalls.executeIdempotent(new NameCommand.ReleaseOrphans(id, batch)));
            }
            batch.clear();
        }
    }

    /** Closes the session, which also releases all orphans. If the supernode is unreachable, the session times out instead. */
    @Override
    public void close() {
        closed = true;
        try {
            var _ = supernode.call(SessionCalls.close(id), CLOSE_TIMEOUT);
        } catch (FsException e) {
            LOG.warn("the supernode is not responding; session {} will time out: {}", id, e.getMessage());
        }
    }

    /** Returns which quotas existed at the last heartbeat. */
    public QuotaKinds quotas() {
        return quotas;
    }

    /** Tracks which inodes this mount holds open. Thread-safe. */
    @FunctionalInterface
    public interface OrphanHolder {
        /**
         * Called when the inode's last link was removed. Returns true when it is not open here: it can never be opened again, and its
         * contents may be deleted. Otherwise {@link Session#releaseOrphan} follows after its last close.
         */
        boolean tryRelease(InodeId inode);
    }
}
