package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.machine.BatchCommand;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.OutcomeExpiredException;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.machine.runtime.BatchEntry;
import io.dbfs.machine.runtime.ChangeLogEntry;
import io.dbfs.machine.runtime.CommandEntry;
import io.dbfs.machine.runtime.HistoryEntry;
import io.dbfs.machine.runtime.LevelEntry;
import io.dbfs.machine.runtime.LogClock;
import io.dbfs.machine.runtime.LogEntry;
import io.dbfs.machine.runtime.ProposalGate;
import io.dbfs.proto.ChangeLogCommand;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import io.dbfs.raft.DamagedStorageException;
import io.dbfs.raft.DurableKvStore;
import io.dbfs.raft.jraft.peer.Peers;
import io.dbfs.raft.jraft.peer.ProtectedNodeOptions;
import io.dbfs.raft.jraft.peer.ReplicationPace;
import io.dbfs.raft.jraft.storage.StorageFactory;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A JRaft replica of a group. At most {@link #IN_FLIGHT_MAX} proposals are in progress; further ones fail with {@link
 * NotLeaderException} and this replica's own address: they were not applied, and are to be retried later.
 */
final class JRaftGroup implements ReplicatedGroup {
    private static final Logger LOG = LoggerFactory.getLogger(JRaftGroup.class);
    private static final int IN_FLIGHT_MAX = 1024;
    private static final long CLOSE_TIMEOUT_SECONDS = 10;
    /** The attempts take 30 s in total, which is several times the longest election timeout. */
    private static final int RESET_ATTEMPTS = 300;

    private static final Executor RESET_PAUSE =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, DaemonThreads.executor("reset-peers"));

    private static final int SNAPSHOT_ATTEMPTS_MAX = 200;
    private static final long SNAPSHOT_RETRY_MILLIS = 50;

    private final NodeImpl node;
    private final Replica replica;
    private final RaftSnapshots snapshots;
    private final MemberChanges changes;
    private final DurableKvStore store;
    private final LeadershipPublisher leadership;
    private final InstantSource clock;
    private final ReadBarrier readBarrier;
    private final ReplicaTimes times;
    private final RequestWait quorum;
    private final ReplicationPace pace;
    private final ProposalGate gate =
            new ProposalGate(millis -> CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run));
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicBoolean closed = new AtomicBoolean();

    JRaftGroup(
            GroupConfig config,
            NodeImpl node,
            Replica replica,
            RaftSnapshots snapshots,
            DurableKvStore store,
            LeadershipPublisher leadership,
            InstantSource clock,
            ReplicaTimes times) {
        this.node = node;
        this.replica = replica;
        this.snapshots = snapshots;
        this.changes = new MemberChanges(node, leadership, times.nanoTime());
        this.store = store;
        this.leadership = leadership;
        this.clock = clock;
        this.quorum = new QuorumWait(node, (StorageFactory) node.getServiceFactory());
        this.readBarrier = new ReadBarrier(node, config, leadership, quorum, times.nanoTime(), clock);
        this.times = times;
        this.pace = ((ProtectedNodeOptions) node.getOptions()).pace();
    }

    @Override
    public <O> CompletableFuture<O> propose(Proposal<O> proposal) {
        return replicate(new CommandEntry<>(LogClock.stamp(clock), proposal))
                .thenApply(outcome ->
                        outcome.orElseThrow(() -> new OutcomeExpiredException(proposal.client(), proposal.sequence())));
    }

    @Override
    public <O> CompletableFuture<BatchCommand.Outcome<O>> proposeBatch(BatchCommand<O> batch) {
        if (featureLevel() < FeatureLevel.LOCAL_DECISIONS) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("a batch at feature level " + featureLevel()));
        }
        return replicate(new BatchEntry<>(LogClock.stamp(clock), batch));
    }

    @Override
    public int featureLevel() {
        return replica.featureLevel();
    }

    @Override
    public CompletableFuture<Integer> raiseFeatureLevel(int level) {
        return replicate(new LevelEntry(LogClock.stamp(clock), level));
    }

    @Override
    public CompletableFuture<HistoryOutcome> changeHistory(HistoryCommand command) {
        if (featureLevel() < FeatureLevel.RELEASE_0_3) {
            return CompletableFuture.failedFuture(
                    new FsException(Errno.EOPNOTSUPP, "snapshots require a finalized upgrade: dbfs upgrade finalize"));
        }
        return replicate(new HistoryEntry(LogClock.stamp(clock), command));
    }

    @Override
    public CompletableFuture<Boolean> changeLog(ChangeLogCommand command) {
        return replicate(new ChangeLogEntry(LogClock.stamp(clock), command));
    }

    private <R> CompletableFuture<R> replicate(LogEntry<R> entry) {
        if (!leadership.now().leads() || closed.get()) {
            return CompletableFuture.failedFuture(leadership.refusal());
        }
        if (inFlight.incrementAndGet() > IN_FLIGHT_MAX) {
            inFlight.decrementAndGet();
            return CompletableFuture.failedFuture(leadership.refusal());
        }
        long began = times.now();
        times.pending().increment();
        pace.proposed();
        PendingEntry<R> pending = new PendingEntry<>(entry, leadership, quorum, () -> {
            inFlight.decrementAndGet();
            times.pending().decrement();
            long took = times.now() - began;
            times.commits().record(took);
            pace.completed(took);
        });
        ServedRequest.waitFor(pending);
        Task task = new Task(entry.encode(), pending);
        gate.submit(entry, () -> append(task));
        return pending.future();
    }

    private void append(Task task) {
        try {
            node.apply(task);
        } catch (IllegalStateException e) {
            // The node is shutting down, and fails the pending entry as well.
            LOG.debug("propose {}: {}", node.getNodeId(), e.getMessage());
        }
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        return readBarrier.await();
    }

    /** Index of the last entry applied here. */
    long appliedIndex() {
        return node.getLastAppliedLogIndex();
    }

    /** Returns the progress of the Raft snapshot that this replica is receiving, if any. */
    Optional<String> transfer() {
        return snapshots.transfer();
    }

    /**
     * Maintains the state store, takes a Raft snapshot if one is due, and cleans up after transfers. It is called about
     * once per second.
     */
    void checkStorage() {
        if (!closed.get()) {
            replica.maintainStore();
        }
        try {
            snapshots.check(node);
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("cannot check whether {} needs a Raft snapshot: {}", node.getNodeId(), e.toString());
        } catch (IllegalStateException e) {
            // The node has halted, and has reported that to the supervisor.
            LOG.debug("check the snapshots of {}: {}", node.getNodeId(), e.getMessage());
        }
    }

    @Override
    public void compactState(long expectedBytes) {
        store.compact(expectedBytes);
    }

    @Override
    public void verifyState() {
        if (!RefillPolicy.othersSuffice(Peers.address(node.getServerId()), members())) {
            return;
        }
        try {
            store.verify();
        } catch (IllegalStateException e) {
            if (DamagedStorageException.in(e) == null) {
                throw e;
            }
            // The store has reported it to the supervisor.
            LOG.debug("the state of this replica is damaged", e);
        }
    }

    @Override
    public StateView view(long index) {
        return store.view(index);
    }

    @Override
    public Leadership leadership() {
        return leadership.now();
    }

    @Override
    public void addListener(LeadershipListener listener) {
        leadership.add(listener);
    }

    @Override
    public List<Member> members() {
        return Peers.members(node.getCurrentConf());
    }

    @Override
    public CompletableFuture<Void> setMembers(List<Member> members) {
        return changes.setMembers(members);
    }

    @Override
    public Set<String> learnersBehind() {
        return changes.learnersBehind(
                snapshots.storages().firstIndex(), snapshots.storages().lastIndex());
    }

    @Override
    public CompletableFuture<Void> becomeOnlyMember() {
        Configuration alone = new Configuration(List.of(node.getNodeId().getPeerId()));
        LOG.warn("{} becomes the only member of its group, instead of {}", node.getNodeId(), node.getCurrentConf());
        CompletableFuture<Void> changed = new CompletableFuture<>();
        resetPeers(alone, changed, RESET_ATTEMPTS);
        return changed;
    }

    /**
     * Retries, because a leader refuses during a membership change and until its first entry is committed. Without
     * quorum, it abandons both within an election timeout.
     */
    private void resetPeers(Configuration members, CompletableFuture<Void> changed, int attempts) {
        Status status = changes.isBusy()
                ? new Status(RaftError.EBUSY, "a membership change is in progress")
                : node.resetPeers(members);
        if (status.getRaftError() == RaftError.EBUSY && attempts > 1) {
            RESET_PAUSE.execute(() -> resetPeers(members, changed, attempts - 1));
        } else {
            completing(changed, leadership).run(status);
        }
    }

    @Override
    public LogEnd logEnd() {
        long last = snapshots.storages().lastIndex();
        return new LogEnd(snapshots.storages().term(last), Math.max(last, store.appliedIndex()));
    }

    @Override
    public void stepDown() {
        transferTo(PeerId.ANY_PEER);
    }

    @Override
    public void stepDownFor(String raftAddress) {
        transferTo(Peers.peer(raftAddress));
    }

    private void transferTo(PeerId successor) {
        if (leadership.now().leads()) {
            Status status = node.transferLeadershipTo(successor);
            LOG.info("step down {}: {}", node.getNodeId(), status);
        }
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        return snapshotUpTo(store.appliedIndex(), SNAPSHOT_ATTEMPTS_MAX);
    }

    /**
     * JRaft counts entries as applied only at the end of their batch. During the first batch after a snapshot, it
     * therefore reports success without taking another one.
     */
    private CompletableFuture<Void> snapshotUpTo(long index, int attempts) {
        CompletableFuture<Void> taken = new CompletableFuture<>();
        node.snapshot(completing(taken, leadership));
        return taken.thenCompose(done -> {
            if (snapshots.newestIndex() >= index) {
                return CompletableFuture.completedFuture(null);
            }
            if (attempts == 1 || closed.get()) {
                throw new FsException(Errno.EBUSY, "the log has not been applied up to index " + index);
            }
            return new CompletableFuture<Void>()
                    .completeOnTimeout(null, SNAPSHOT_RETRY_MILLIS, TimeUnit.MILLISECONDS)
                    .thenCompose(waited -> snapshotUpTo(index, attempts - 1));
        });
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        leadership.halt();
        gate.open();
        shutdown();
        store.close();
    }

    /** The callback that completes a future with the result of one of JRaft's operations. */
    static Closure completing(CompletableFuture<Void> future, LeadershipPublisher leadership) {
        return status -> {
            if (status.isOk()) {
                future.complete(null);
            } else if (status.getRaftError() == RaftError.EPERM) {
                future.completeExceptionally(leadership.refusal());
            } else {
                Errno errno = status.getRaftError() == RaftError.EBUSY ? Errno.EBUSY : Errno.EIO;
                future.completeExceptionally(new FsException(errno, status.getErrorMsg()));
            }
        };
    }

    /** Waits for a bounded time: a node that is saving a snapshot may never stop. */
    private void shutdown() {
        CountDownLatch ended = new CountDownLatch(1);
        node.shutdown(status -> ended.countDown());
        try {
            if (!ended.await(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    || !snapshots.awaitIdle(Duration.ofSeconds(CLOSE_TIMEOUT_SECONDS))) {
                LOG.warn("close {}: the node did not stop within {} s", node.getNodeId(), CLOSE_TIMEOUT_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
