package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.alipay.sofa.jraft.util.NamedThreadFactory;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.machine.ReplicaHealth;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.raft.DamagedStorageException;
import io.dbfs.raft.DurableKvStore;
import io.dbfs.raft.jraft.peer.ElectionTimer;
import io.dbfs.raft.jraft.peer.Peers;
import io.dbfs.raft.jraft.peer.ProtectedNodeOptions;
import io.dbfs.raft.jraft.peer.RaftServers;
import io.dbfs.raft.jraft.peer.ReplicationPace;
import io.dbfs.raft.jraft.peer.VoteGate;
import io.dbfs.raft.jraft.storage.ReplicaFiles;
import io.dbfs.raft.jraft.storage.StorageCheck;
import io.dbfs.raft.jraft.storage.StorageFactory;
import io.dbfs.rpc.wire.WireServer;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The replicas of this process, which share timers and threads. Thread-safe. */
public final class JRaftGroups implements AutoCloseable {
    private static final int APPLY_BATCH = 512;
    /** Slots in each of a replica's four queues: more than the proposals in flight, and a power of two. */
    private static final int QUEUE_SLOTS = 2048;

    /**
     * The limit for each peer. A request has up to 512 KiB of entries, so JRaft's default of 256 would exhaust a
     * leader's memory when a replica returns with a long backlog. {@link ReplicationPace} takes effect only once this
     * many are unanswered.
     */
    private static final int REQUESTS_IN_FLIGHT_MAX = 4;

    private static final int ELECTION_SPREAD_DIVISOR = 4;
    /**
     * The heartbeats to each follower within an election timeout. JRaft's default of ten would be most of an idle
     * leader's load, and TCP does not lose heartbeats.
     */
    private static final int HEARTBEATS_PER_ELECTION_TIMEOUT = 5;
    /** A voting replica waits for connections; one unreachable peer must not make it miss the election. */
    private static final int CONNECT_TIMEOUT_DIVISOR = 4;

    private static final long MEMBER_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int RPC_THREADS = 6;
    private static final int BACKGROUND_QUEUED_MAX = 1024;

    static {
        JRaftProcess.prepare();
    }

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final RaftServers servers = new RaftServers();
    private final ThreadPoolExecutor background;
    private final ReplicaTimes times;
    private final List<ReplicatedGroup> groups = new CopyOnWriteArrayList<>();

    /**
     * @param clock timestamps of commands
     * @param nanoTime a monotonic clock, such as {@link System#nanoTime}
     */
    public JRaftGroups(InstantSource clock, LongSupplier nanoTime) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.times = new ReplicaTimes(nanoTime);
        this.background = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(BACKGROUND_QUEUED_MAX),
                new NamedThreadFactory("raft-background-", true));
        background.allowCoreThreadTimeOut(true);
    }

    /**
     * Starts a replica. It participates at once, and becomes leader or follower after the group's election. After a disk failure
     * it is reopened; see {@link ReplicatedGroup#health}.
     *
     * @param wire listens at the Raft address; serves the replica's peers until the group is closed
     * @throws IOException if log, snapshot or state cannot be read, and the other replicas cannot restore them; the message is
     *     one line
     */
    public ReplicatedGroup open(ReplicaSpec spec, WireServer wire) throws IOException {
        String address = spec.config().raftAddress();
        servers.acquire(address, wire);
        ReplicatedGroup opened = new Supervisor(
                        spec,
                        (members, failures) -> openOnce(spec, members, failures),
                        clock,
                        nanoTime,
                        () -> servers.release(address))
                .start();
        groups.add(opened);
        return opened;
    }

    /** Registers the metrics of the replicas. */
    public void describe(Metrics metrics) {
        times.describe(metrics);
        metrics.gauge(
                "dbfs_raft_leader",
                "1 if this replica is the leader of its Raft group, otherwise 0.",
                () -> count(group -> group.leadership().leads()));
        metrics.gauge(
                "dbfs_raft_leader_known",
                "1 if this replica knows the leader of its Raft group, otherwise 0.",
                () -> count(group -> !group.leadership().leaderRaftAddress().isEmpty()));
        metrics.gauge(
                "dbfs_raft_halted",
                "1 if this replica has halted because its disk is full or failing, otherwise 0.",
                () -> count(group -> group.health().state() == ReplicaHealth.State.HALTED));
        metrics.gauge(
                "dbfs_raft_voters",
                "Voting members of the Raft group.",
                () -> groups.stream()
                        .flatMap(group -> group.members().stream())
                        .filter(Member::votes)
                        .count());
    }

    ReplicaTimes times() {
        return times;
    }

    private long count(Predicate<ReplicatedGroup> condition) {
        return groups.stream().filter(condition).count();
    }

    /**
     * Whether a leader sends entries to a replica that is not open: then it is a member of a group, even if it has no data. Blocks for less
     * than an election timeout.
     *
     * @param wire listens at the Raft address
     */
    public boolean isMember(GroupConfig config, WireServer wire) {
        VoteGate gate = VoteGate.close(config.groupId(), config.raftAddress());
        servers.acquire(config.raftAddress(), wire);
        try {
            // A leader tries to reach a lost member twice in an election timeout.
            long end = nanoTime.getAsLong() + config.electionTimeout().toNanos() * 3 / 4;
            while (gate.leader().isEmpty() && nanoTime.getAsLong() - end < 0) {
                LockSupport.parkNanos(MEMBER_POLL_NANOS);
            }
            return !gate.leader().isEmpty();
        } finally {
            servers.release(config.raftAddress());
            VoteGate.open(config.groupId(), config.raftAddress());
        }
    }

    private JRaftGroup openOnce(
            ReplicaSpec spec, List<Member> initialMembers, LeadershipPublisher.FailureListener failures)
            throws IOException {
        DurableFiles.createDirectories(spec.config().directory());
        StorageCheck.requireVote(spec.config().directory());
        AtomicReference<DamagedStorageException> damage = new AtomicReference<>();
        LeadershipPublisher leadership = new LeadershipPublisher(spec.config().raftAddress(), (what, cause) -> {
            damage.compareAndSet(null, DamagedStorageException.in(cause));
            failures.onFailure(what, cause);
        });
        DurableKvStore state =
                spec.opener().open(spec.state(), found -> leadership.fail("the state cannot be read", found));
        WriteBehindKvStore store = new WriteBehindKvStore(state, nanoTime);
        try {
            StorageCheck.requireLog(spec.config().directory(), state.appliedIndex());
            return open(spec, initialMembers, store, leadership);
        } catch (IOException | RuntimeException e) {
            store.close();
            DamagedStorageException found = damage.get();
            if (found != null) {
                throw found;
            }
            throw e;
        }
    }

    private JRaftGroup open(
            ReplicaSpec spec, List<Member> initialMembers, WriteBehindKvStore store, LeadershipPublisher leadership)
            throws IOException {
        GroupConfig config = spec.config();
        String name = config.groupId() + "@" + config.raftAddress();
        ReplicaFiles files = new ReplicaFiles(config.directory(), spec.state(), clock);
        // JRaft would create these directories without syncing their parent.
        DurableFiles.createDirectories(ReplicaFiles.vote(config.directory()));
        DurableFiles.createDirectories(ReplicaFiles.snapshot(config.directory()));
        ProtectedNodeOptions options = nodeOptions(config, initialMembers);
        DirectSends.enable(config.groupId());
        RaftSnapshots snapshots = new RaftSnapshots(name, spec, options, background, times);
        StorageFactory storages = snapshots.storages();
        options.setServiceFactory(storages);
        Replica replica = new Replica(name, spec, store, leadership, background, snapshots, times, members -> {
            files.storeMembers(members);
            options.pace().membersChanged(members);
        });
        options.setFsm(replica);
        NodeImpl node = new NodeImpl(config.groupId(), Peers.peer(config.raftAddress()));
        if (!node.init(options)) {
            // Not awaited: a node that has not started does not report its end.
            node.shutdown(status -> {});
            IOException failure = storages.failure();
            if (failure != null) {
                throw failure;
            }
            long first = storages.firstIndex();
            storages.close();
            StorageCheck.requireContinued(config.directory(), first);
            throw new IOException("replica " + name + " cannot be started; see the log");
        }
        ElectionTimer.start(node);
        // JRaft reports changes of the members, but not the first ones.
        options.pace().membersChanged(Peers.members(node.getCurrentConf()));
        return new JRaftGroup(config, node, replica, snapshots, store, leadership, clock, times);
    }

    /** Stops the shared threads; all groups must be closed before. */
    @Override
    public void close() {
        background.shutdown();
    }

    private ProtectedNodeOptions nodeOptions(GroupConfig config, List<Member> initialMembers) {
        ProtectedNodeOptions options =
                new ProtectedNodeOptions(config.security(), new ReplicationPace(config.raftAddress(), nanoTime));
        options.setInitialConf(Peers.configuration(initialMembers));
        options.setLogUri(ReplicaFiles.log(config.directory()).toString());
        options.setRaftMetaUri(ReplicaFiles.vote(config.directory()).toString());
        options.setSnapshotUri(ReplicaFiles.snapshot(config.directory()).toString());
        options.setElectionTimeoutMs((int) config.electionTimeout().toMillis());
        // RaftSnapshots decides when to take one.
        options.setSnapshotIntervalSecs(0);
        // The reply comes when the whole snapshot is copied. The receiver reports a stalled transfer, and TCP
        // keep-alive
        // detects a lost receiver.
        options.setRpcInstallSnapshotTimeout(Integer.MAX_VALUE);
        options.setDisableCli(true);
        options.setRpcConnectTimeoutMs((int) config.electionTimeout().toMillis() / CONNECT_TIMEOUT_DIVISOR);
        options.setRpcProcessorThreadPoolSize(RPC_THREADS);
        options.setSharedTimerPool(true);
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        options.setRaftOptions(raftOptions(config));
        return options;
    }

    private static RaftOptions raftOptions(GroupConfig config) {
        RaftOptions options = new RaftOptions();
        options.setSync(true);
        options.setSyncMeta(true);
        options.setOpenStatistics(false);
        options.setApplyBatch(APPLY_BATCH);
        options.setDisruptorBufferSize(QUEUE_SLOTS);
        options.setMaxReplicatorInflightMsgs(REQUESTS_IN_FLIGHT_MAX);
        options.setElectionHeartbeatFactor(HEARTBEATS_PER_ELECTION_TIMEOUT);
        options.setMaxElectionDelayMs((int) config.electionTimeout().toMillis() / ELECTION_SPREAD_DIVISOR);
        options.setReadOnlyOptions(
                config.reads() == ReadMode.LEASE ? ReadOnlyOption.ReadOnlyLeaseBased : ReadOnlyOption.ReadOnlySafe);
        return options;
    }

    /**
     * Lets the thread that appends a leader's entries send them to the followers as well. JRaft would wake another thread for each follower,
     * because its own transports may block; {@code PeerClient} never does. All other tasks go to JRaft's default pool.
     */
    private static final class DirectSends extends ThreadPoolExecutor {
        private static final String APPENDING_THREAD = "JRaft-NodeImpl-Disruptor";

        /** JRaft uses its default pool for a group that has none of its own. */
        private static final String NO_GROUP = "";

        private static final DirectSends INSTANCE = new DirectSends();
        private static final Set<String> GROUPS = ConcurrentHashMap.newKeySet();

        /** A replicator that is sending must not be entered again. */
        private final ThreadLocal<Boolean> isSending = ThreadLocal.withInitial(() -> false);

        /** JRaft requires this superclass, whose threads are never started. */
        private DirectSends() {
            super(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
        }

        /** Applies to all replicas of a group in this process. */
        static void enable(String groupId) {
            if (GROUPS.add(groupId)) {
                ThreadPoolsFactory.registerThreadPool(groupId, INSTANCE);
            }
        }

        @Override
        public void execute(Runnable task) {
            var _ = ThreadPoolsFactory.runInThread(NO_GROUP, task);
        }

        @Override
        public Future<?> submit(Runnable task) {
            if (task.getClass().getNestHost() != LogManagerImpl.class
                    || !Thread.currentThread().getName().startsWith(APPENDING_THREAD)
                    || isSending.get()) {
                return ThreadPoolsFactory.runInThread(NO_GROUP, task);
            }
            // A failure must not reach the caller, which has yet to write the entries to its own log.
            FutureTask<?> send = new FutureTask<>(task, null);
            isSending.set(true);
            send.run();
            isSending.set(false);
            return send;
        }
    }
}
