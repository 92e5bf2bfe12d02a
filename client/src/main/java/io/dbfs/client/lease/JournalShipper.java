package io.dbfs.client.lease;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.connection.Connection;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.names.lease.LeaseHolder;
import io.dbfs.names.lease.LeaseJournal;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.LeasesGrpc;
import io.dbfs.rpc.leader.RemoteCall;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ships the journal, one batch at a time, on the thread that needs it. Thread-safe; blocks. */
final class JournalShipper {
    private static final Logger LOG = LoggerFactory.getLogger(JournalShipper.class);

    /** The supernode ends the journal by itself if this fails. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /** This is longer than an election. It doubles with each attempt, in case the cluster is merely slow. */
    private static final Duration CLUSTER_TIMEOUT = Duration.ofSeconds(3);

    private final HeldLeases held;
    private final NewFiles files;
    private final NewFileSender sender;
    private final Connection connection;
    private final LeaseOptions options;

    /** Fair, so that a thread whose entries were shipped by another returns before the next batch. */
    private final ReentrantLock order = new ReentrantLock(/* fair= */ true);

    JournalShipper(HeldLeases held, NewFiles files, NewFileSender sender, Connection connection, LeaseOptions options) {
        this.held = held;
        this.files = files;
        this.sender = sender;
        this.connection = connection;
        this.options = options;
    }

    /** Ships all entries so far; false if they were lost. If it fails like a request, they stay in the journal. */
    @CanIgnoreReturnValue
    boolean flush() {
        return flush(held.unshipped(LeaseJournal::length));
    }

    /**
     * Flushes only up to the last change, so that an fsync(2) does not need the supernode just because a lease was
     * returned.
     */
    @CanIgnoreReturnValue
    boolean flushChanges() {
        return flush(held.unshipped(LeaseJournal::lastChange));
    }

    private boolean flush(HeldLeases.@Nullable Mark all) {
        return all == null || options.deadline().call("the journal of directory leases", left -> ship(all));
    }

    /** Waits until entries are due, and ships them. */
    void shipNext() throws InterruptedException {
        HeldLeases.Mark due = held.awaitDue();
        files.awaitWriters();
        ship(due);
    }

    /** Waits until the contents of new files fill a pack, and stores it. Their names follow with the journal. */
    void storeNextPack() throws InterruptedException {
        List<InodeId> pack = files.awaitFullPack();
        // Nothing would collect contents that are stored after the journal was discarded.
        Optional.ofNullable(held.current()).ifPresent(held::awaitRenewal);
        sender.storeWithin(pack, CLUSTER_TIMEOUT);
    }

    @CanIgnoreReturnValue
    private boolean ship(HeldLeases.Mark mark) {
        options.deadline().await("earlier changes under directory leases", order::tryLock);
        try {
            LeaseHolder holder = mark.holder();
            while (holder.equals(held.current())) {
                if (held.get(holder::isRevoked)) {
                    replay(holder);
                } else if (held.get(holder.journal()::applied) < mark.entry()) {
                    send(holder, mark.entry());
                } else {
                    break;
                }
            }
            return held.get(holder.journal()::applied) >= mark.entry();
        } finally {
            order.unlock();
        }
    }

    private void send(LeaseHolder holder, long upTo) {
        try {
            JournalBatch batch = prepare(holder, upTo);
            // If the journal was lost meanwhile, so were contents that these names need.
            if (holder.equals(held.current())) {
                JournalReply reply = connection.supernode().call(request(batch.toBuilder()));
                held.update(() -> holder.received(reply));
                ThreadOperation.current().progressed();
            }
        } catch (FsException e) {
            held.failed(holder, e);
        }
    }

    /** Returns the next batch, once the contents of its new files are stored. */
    private JournalBatch prepare(LeaseHolder holder, long upTo) {
        LeaseJournal.Batch batch = held.get(() -> holder.journal().batch(upTo));
        // Contents are stored first, so that a crash never leaves an empty file in place of a complete one that was
        // renamed.
        storeContents(holder, batch.newestFile());
        // The batch's files may have moved to other home clusters by now.
        long last = batch.message().getAfter() + batch.message().getEntriesCount();
        return held.get(() -> holder.journal().batch(last)).message();
    }

    /** Applies the rest of a revoked journal as ordinary operations, and drops its holder. Can be resumed after a failure. */
    private void replay(LeaseHolder holder) {
        LeaseJournal journal = holder.journal();
        try {
            // The reply to an empty batch shows whether the journal still exists, and how much of it was applied.
            JournalState state = replay(holder, JournalBatch.newBuilder().setJournal(journal.id()), List.of());
            while (held.get(() -> journal.applied() < journal.length())) {
                JournalBatch batch = prepare(holder, Long.MAX_VALUE);
                if (!holder.equals(held.current())) {
                    return;
                }
                List<Long> rewritten = RewrittenFiles.of(
                        held.get(() -> List.copyOf(journal.pending())),
                        batch.getEntriesCount(),
                        state.getRevokedNanos(),
                        connection::cluster);
                state = replay(holder, batch.toBuilder(), rewritten);
            }
            state.getRecoveryDirectoriesList()
                    .forEach(directory -> LOG.warn(
                            "files that conflict with changes by other mounts were saved in {}", directory.getPath()));
        } catch (FsException e) {
            if (!HeldLeases.isFinal(e)) {
                throw e;
            }
            held.drop(holder, String.valueOf(e.getMessage()));
            return;
        }
        held.drop(holder, "the replay is complete");
        try {
            end(holder);
        } catch (FsException e) {
            LOG.info("the supernode will discard the replayed journal later: {}", e.getMessage());
        }
    }

    private JournalState replay(LeaseHolder holder, JournalBatch.Builder batch, List<Long> rewritten) {
        batch.getReplayBuilder().setHost(connection.host()).addAllRewritten(rewritten);
        JournalState state = connection.supernode().call(request(batch)).getJournal();
        if (!LeaseTable.isRevoked(state)) {
            throw new FsException(
                    Errno.ESTALE, "the supernode does not keep revoked journals until the upgrade is finalized");
        }
        held.replayed(holder, state);
        return state;
    }

    private void storeContents(LeaseHolder holder, long newestFile) {
        CallDeadline deadline = options.deadline();
        Duration waited = Duration.ZERO;
        while (true) {
            // Nothing would collect contents that are stored after the journal was discarded.
            held.awaitRenewal(holder);
            Duration timeout = Collections.min(List.of(CLUSTER_TIMEOUT.plus(waited), deadline.remaining()));
            Map<ClusterId, FsException> failures = sender.storeUpTo(newestFile, timeout);
            if (failures.isEmpty()) {
                return;
            }
            Set<Integer> homes = held.get(holder::offeredHomes).stream()
                    .map(ClusterId::new)
                    .filter(home -> !failures.containsKey(home) && sender.acceptsFiles(home))
                    .map(ClusterId::value)
                    .collect(Collectors.toSet());
            failures.keySet().forEach(cluster -> held.leaveHome(holder, cluster, homes));
            waited = waited.plus(timeout);
            if (deadline.hasPassed() || waited.compareTo(options.timeout()) >= 0) {
                FsException first = failures.values().iterator().next();
                throw new FsException(
                        first.errno(), "new files are waiting for their cluster: " + first.getMessage(), first);
            }
        }
    }

    private RemoteCall<JournalReply> request(JournalBatch.Builder batch) {
        return RemoteCall.of(
                LeasesGrpc.getShipJournalMethod(),
                batch.setSession(connection.session().id()).build());
    }

    /** Ends the journal, and so returns all leases. It must be empty, and no program may use the mount any more. */
    void end(LeaseHolder holder) {
        JournalBatch.Builder last =
                JournalBatch.newBuilder().setJournal(holder.journal().id()).setLast(true);
        if (held.get(holder::isRevoked)) {
            last.getReplayBuilder().setHost(connection.host());
        }
        var _ = connection.supernode().call(request(last), CLOSE_TIMEOUT);
    }
}
