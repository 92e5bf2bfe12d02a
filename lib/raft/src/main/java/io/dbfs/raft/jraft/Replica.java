package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.runtime.Applier;
import io.dbfs.machine.runtime.LogEntry;
import io.dbfs.raft.jraft.peer.Peers;
import io.dbfs.raft.jraft.storage.RaftSnapshotFiles;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JRaft's state machine callbacks, which apply the log to the store, and save and load Raft snapshots. Called by one
 * thread.
 */
final class Replica extends StateMachineAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

    private final String name;
    private final StateMachine machine;
    private final WriteBehindKvStore store;
    private final Applier applier;
    private final LeadershipPublisher leadership;
    private final Executor background;
    private final RaftSnapshots snapshots;
    private final ApplyPace pace;
    private final ReplicaTimes times;
    private final IntConsumer featureLevelRaised;
    private final Consumer<List<Member>> membersChanged;

    /**
     * Continues from the store's applied index.
     *
     * @param name group and replica, for log lines
     * @param membersChanged called with the members after each change
     */
    Replica(
            String name,
            ReplicaSpec spec,
            WriteBehindKvStore store,
            LeadershipPublisher leadership,
            Executor background,
            RaftSnapshots snapshots,
            ReplicaTimes times,
            Consumer<List<Member>> membersChanged) {
        this.name = name;
        this.machine = spec.machine();
        this.featureLevelRaised = spec.featureLevel();
        this.store = store;
        this.applier = new Applier(machine, store);
        featureLevelRaised.accept(applier.featureLevel());
        this.leadership = leadership;
        this.background = background;
        this.snapshots = snapshots;
        this.pace = new ApplyPace(times.nanoTime());
        this.times = times;
        this.membersChanged = membersChanged;
    }

    /** The group's feature level as of the last applied entry. Thread-safe. */
    int featureLevel() {
        return applier.featureLevel();
    }

    /**
     * Does what an idle replica would otherwise postpone indefinitely: writes the last commits, which also detects a failed disk, and
     * frees the space of replaced files. Thread-safe.
     */
    void maintainStore() {
        try {
            store.writeIfDue();
            store.releaseFiles();
        } catch (IllegalStateException e) {
            LOG.error("maintain the state of {}: halted", name, e);
            leadership.fail("the state store failed", e);
        }
    }

    @Override
    public void onApply(Iterator entries) {
        if (!leadership.now().leads()) {
            pace.await();
        }
        long first = entries.getIndex();
        while (entries.hasNext()) {
            try {
                apply(entries);
            } catch (RuntimeException e) {
                LOG.error("apply {}: halted at index {}", name, entries.getIndex(), e);
                leadership.fail("applying failed at index " + entries.getIndex(), e);
                entries.setErrorAndRollback(1, new Status(RaftError.ESTATEMACHINE, "the state machine failed: " + e));
                return;
            }
            entries.next();
        }
        pace.applied(entries.getIndex() - first);
        times.applied().add(entries.getIndex() - first);
    }

    /** Takes the checkpoint on the apply thread, while the state cannot change, and completes the snapshot on another thread. */
    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        long began = times.now();
        try {
            store.checkpoint(RaftSnapshotFiles.checkpoint(writer.getPath()));
            background.execute(() -> finishSnapshot(writer, done, began));
        } catch (IOException | RuntimeException e) {
            failSnapshot(done, e);
        }
    }

    /** Keeps a newer store: on startup JRaft always loads its last snapshot. */
    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        SnapshotMeta meta = reader.load();
        long snapshotIndex = meta.getLastIncludedIndex();
        if (store.appliedIndex() >= snapshotIndex) {
            return true;
        }
        LOG.info("load snapshot {}: from index {} to {}", name, store.appliedIndex(), snapshotIndex);
        try {
            store.restore(RaftSnapshotFiles.checkpoint(reader.getPath()));
            applier.restored();
            featureLevelRaised.accept(applier.featureLevel());
            return true;
        } catch (IOException e) {
            LOG.error("load snapshot {}: halted at index {}", name, snapshotIndex, e);
            leadership.fail("loading the snapshot of index " + snapshotIndex + " failed", e);
            return false;
        }
    }

    @Override
    public void onLeaderStart(long term) {
        LOG.info("lead {}: term {}", name, term);
        leadership.lead(term);
    }

    @Override
    public void onLeaderStop(Status status) {
        LOG.info("stop leading {}: {}", name, status.getErrorMsg());
        leadership.lose();
    }

    @Override
    public void onStartFollowing(LeaderChangeContext context) {
        leadership.follow(Peers.address(context.getLeaderId()), context.getTerm());
    }

    @Override
    public void onStopFollowing(LeaderChangeContext context) {
        leadership.lose();
    }

    @Override
    public void onError(RaftException error) {
        LOG.error("replicate {}: halts: {}", name, error.getStatus());
        leadership.fail(error.getStatus().getErrorMsg(), error);
    }

    @Override
    public void onConfigurationCommitted(Configuration configuration) {
        membersChanged.accept(Peers.members(configuration));
    }

    @Override
    public void onShutdown() {
        leadership.halt();
    }

    private void apply(Iterator entries) {
        if (MemberChanges.isEmptyEntry(entries.getData())) {
            return;
        }
        long index = entries.getIndex();
        if (index <= applier.appliedIndex()) {
            skip(index, entries.done());
            return;
        }
        int level = applier.featureLevel();
        if (entries.done() instanceof PendingEntry<?> pending) {
            pending.apply(applier, index);
        } else {
            applier.apply(index, LogEntry.decode(entries.getData(), machine));
        }
        if (applier.featureLevel() != level) {
            LOG.info("raise the feature level of {} from {} to {}", name, level, applier.featureLevel());
            featureLevelRaised.accept(applier.featureLevel());
        }
        // After the reply, because the entry is already durable in the log.
        store.writeIfDue();
    }

    /** Skips an entry that JRaft replays since the last snapshot, but that the store already contains. */
    private void skip(long index, @Nullable Closure proposal) {
        if (proposal != null) {
            throw new IllegalStateException("the store is at index " + applier.appliedIndex()
                    + ", but its log starts at index " + index + " (expected: a log and a store that belong together)");
        }
    }

    private void finishSnapshot(SnapshotWriter writer, Closure done, long beganNanos) {
        try {
            snapshots.addCheckpoint(writer);
        } catch (IOException | RuntimeException e) {
            failSnapshot(done, e);
            return;
        }
        times.snapshots().record(times.now() - beganNanos);
        done.run(Status.OK());
    }

    /** The log is not truncated until a later snapshot succeeds. */
    private void failSnapshot(Closure done, Exception cause) {
        LOG.error("save snapshot {}: failed", name, cause);
        // For EIO, JRaft would halt the replica.
        done.run(new Status(RaftError.EINTERNAL, "cannot save the snapshot: " + cause.getMessage()));
    }
}
