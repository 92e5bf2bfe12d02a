package io.dbfs.raft.jraft;

import static io.dbfs.common.config.Quantities.describeBytes;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.dbfs.raft.jraft.peer.ProtectedNodeOptions;
import io.dbfs.raft.jraft.storage.CatchUpProgress;
import io.dbfs.raft.jraft.storage.RaftSnapshotReceiver;
import io.dbfs.raft.jraft.storage.RaftSnapshotStore;
import io.dbfs.raft.jraft.storage.StorageFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft snapshots of an open replica: takes them as its {@link RaftSnapshotPolicy} says, in place of JRaft's timer, and
 * follows the transfer of the leader's. One thread calls {@link #check}; the other methods are thread-safe.
 */
final class RaftSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(RaftSnapshots.class);

    private final String name;
    private final RaftSnapshotPolicy policy;
    private final LongSupplier usableBytes;
    private final LongSupplier nanoTime;
    private final ProtectedNodeOptions options;
    private final CatchUpProgress progress;
    private final RaftSnapshotReceiver receiver;
    private final RaftSnapshotStore store;
    private final StorageFactory storages;

    private long attemptNanos;
    private boolean isPostponing;

    /** The last index of the log at the previous check. */
    private long checkedIndex = Long.MAX_VALUE;

    /** False while an attempt is in progress and after it has failed. The size of the log then triggers no other. */
    private volatile boolean hasSucceeded = true;

    RaftSnapshots(
            String name, ReplicaSpec spec, ProtectedNodeOptions options, Executor background, ReplicaTimes times) {
        GroupConfig config = spec.config();
        this.name = name;
        this.policy = config.snapshots();
        this.usableBytes = spec.usableBytes();
        this.nanoTime = times.nanoTime();
        this.options = options;
        this.progress = new CatchUpProgress(name, nanoTime, times.snapshotBytesReceived());
        this.receiver = new RaftSnapshotReceiver(config.directory(), usableBytes, progress);
        this.store = new RaftSnapshotStore(
                config.directory(), config.raftAddress(), options.getRaftOptions(), receiver, nanoTime);
        this.storages = new StorageFactory(background, times.logWrites(), store);
        this.attemptNanos = nanoTime.getAsLong();
    }

    /** The storage that JRaft has to use. */
    StorageFactory storages() {
        return storages;
    }

    /** Adds the files of a new checkpoint to its snapshot. */
    void addCheckpoint(SnapshotWriter writer) throws IOException {
        store.addCheckpoint(writer);
    }

    /** Returns the last index that the newest snapshot contains, or 0 if there is none. */
    long newestIndex() {
        return store.getLastSnapshotIndex();
    }

    /** The progress of the transfer that this replica is receiving, if any. */
    Optional<String> transfer() {
        return progress.describe();
    }

    /** Waits until a download that was cancelled has stopped using the disk. Returns false on timeout. */
    boolean awaitIdle(Duration timeout) throws InterruptedException {
        return receiver.awaitIdle(timeout);
    }

    /** Does what is due; called once per {@link RaftSnapshotPolicy#checkPeriod}. */
    void check(NodeImpl node) throws IOException {
        long applied = node.getLastAppliedLogIndex();
        followTransfer(node, applied);
        long newest = store.getLastSnapshotIndex();
        Duration since = Duration.ofNanos(nanoTime.getAsLong() - attemptNanos);
        if (policy.isDue(since, hasSucceeded ? storages.logBytesAfter(newest) : 0, usableBytes.getAsLong())
                && !postpones(newest, applied)) {
            attemptNanos = nanoTime.getAsLong();
            hasSucceeded = false;
            // A failure is logged where it occurs.
            node.snapshot(status -> hasSucceeded = status.isOk());
        }
    }

    private void followTransfer(NodeImpl node, long applied) {
        long commit = node.isLeader() ? applied : options.leaderCommit();
        progress.applied(applied, commit, MemberChanges.CATCH_UP_MARGIN);
        long last = storages.lastIndex();
        boolean needsNoSnapshot = last > checkedIndex || (commit > 0 && applied >= commit);
        if (needsNoSnapshot || progress.isInterruptedFor(policy.abandonAfter())) {
            receiver.abandon();
        }
        checkedIndex = last;
    }

    private boolean postpones(long newest, long applied) throws IOException {
        // To send an entry, JRaft needs the term of the one before it. After the next snapshot it knows that term from
        // newest + 1 on, or from newest on if nothing has been applied since.
        long lowestServed = Math.min(newest + 1, applied);
        if (newest == 0 || options.replicators().lowestMatchIndex(policy.absenceMax()) >= lowestServed) {
            isPostponing = false;
            return false;
        }
        long bytes = storages.logBytesAfter(0);
        long entries = storages.lastIndex() - storages.firstIndex() + 1;
        boolean retains = policy.mayRetain(bytes, entries, store.newestBytes(), usableBytes.getAsLong());
        if (retains && !isPostponing) {
            LOG.info("replica {} keeps its Raft log for a member that is behind", name);
        } else if (!retains && isPostponing) {
            LOG.warn(
                    "replica {} cannot keep more than {} ({} entries) of Raft log for a member that is behind; the"
                            + " member will need another snapshot",
                    name,
                    describeBytes(bytes),
                    entries);
        }
        isPostponing = retains;
        return retains;
    }
}
