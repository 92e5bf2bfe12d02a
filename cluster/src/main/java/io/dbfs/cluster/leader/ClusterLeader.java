package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ApiLocator;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.member.LearnerPolicy;
import io.dbfs.cluster.member.Maintenance;
import io.dbfs.cluster.member.NodeLifecycle;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.member.ReturnedNodes;
import io.dbfs.cluster.member.VoterPolicy;
import io.dbfs.cluster.task.CompactPlanner;
import io.dbfs.cluster.task.CopyPlanner;
import io.dbfs.cluster.task.ErasurePlanner;
import io.dbfs.cluster.task.LostChunks;
import io.dbfs.cluster.task.NodeWork;
import io.dbfs.cluster.task.SettlePolicy;
import io.dbfs.cluster.task.SpaceReclaimer;
import io.dbfs.cluster.task.SpreadUpdater;
import io.dbfs.cluster.task.VerifyQueue;
import io.dbfs.cluster.task.WorkBackoff;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Refusals;
import io.dbfs.common.TimeSource;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.machine.ReservedIds;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.Health;
import io.dbfs.proto.InternalOutcome;
import io.dbfs.raft.ChangeLogService;
import io.dbfs.raft.HistorySweeper;
import io.dbfs.raft.Replies;
import io.dbfs.raft.backup.BackupService;
import io.dbfs.raft.backup.ReleasePause;
import io.dbfs.support.invalidation.InvalidationService;
import io.dbfs.support.invalidation.InvalidationSubscribers;
import io.grpc.ServerServiceDefinition;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's role in a cluster: the services that clients and nodes call, and periodic work. Every node has one; it is idle on
 * nodes that do not lead. Thread-safe.
 */
public final class ClusterLeader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterLeader.class);
    /** Dropped files whose release is continued in each tick. */
    private static final int RELEASES_PER_TICK = 8;

    /** The first term has no earlier leader. */
    private static final long FIRST_TERM = 1;

    private final ContentsGroup group;
    private final LeaderSettings settings;
    private final LeaderSpace space;
    private final LongSupplier nanoClock;
    private final InstantSource wallClock;
    private final Supplier<UUID> uuids;
    private final Supplier<String> systemId;
    private final NodeMonitor nodes;
    private final LostChunks lostChunks = new LostChunks(this::isDead);
    private final ReservedIds ids;
    private final Allocator allocator;
    private final AbandonedChunkWatermark watermark;
    private final WorkBackoff backoff;
    private final CopyPlanner copies;
    private final ErasurePlanner erasure;
    private final StripesService stripesService;
    private final CompactPlanner compactions;
    private final VerifyQueue verify = new VerifyQueue();
    private final NodeWork work;
    private final ChunkAudits audits;
    private final Packer packer;
    private volatile boolean closed;
    private final NodeLifecycle lifecycle;
    private final Maintenance maintenance;
    private final SpreadUpdater spread;
    private final ReplicaChanges replicaChanges;
    private final ContentsService contentsService;
    private final MirrorSourceService mirrorSource;
    private final CopiedChanges copied;
    private final HeldVersion held;
    private final RetainedService retained;
    private final MembersService membersService;
    private final InvalidationSubscribers subscribers;
    private final InvalidationService watching;
    private final ChangeLogService changeLog;
    private final BackupService backup;
    private final HistoryService history;
    private final HistorySweeper sweeper;
    private final LocksService locksService;
    private final ContentsChecksService checksService;

    private final AtomicBoolean recordsDuty = new AtomicBoolean();

    /** The term in which this leader is active; 0: idle. Written by {@link #onLeadership} and {@link #begin}. */
    private volatile long term;

    /**
     * Creates the leader's role for {@code group}.
     *
     * @param room whether this node's free disk space exceeds the reserve; cheap
     * @param background runs the work after a change of leadership, one task at a time, off the group's thread
     */
    public ClusterLeader(
            ContentsGroup group,
            LeaderSettings settings,
            ApiLocator locator,
            BooleanSupplier room,
            Executor background,
            PackPorts packPorts,
            TimeSource time,
            RandomGenerator random,
            Supplier<UUID> uuids,
            Supplier<String> systemId) {
        this.systemId = systemId;
        this.group = group;
        this.settings = settings;
        nanoClock = time.monotonic();
        wallClock = time.wallClock();
        this.uuids = uuids;
        nodes = new NodeMonitor(nanoClock, settings.suspectAfter(), settings.deadAfter(), settings.restartTimeout());
        ChunkIds chunkIds = new ChunkIds(group);
        ids = chunkIds.reserved();
        watermark = new AbandonedChunkWatermark(settings.voidAfter());
        space = new LeaderSpace(nodes, group.group()::members, room, group.group()::stepDownFor);
        backoff = new WorkBackoff(nanoClock);
        copies = new CopyPlanner(nodes, backoff, nanoClock);
        erasure = new ErasurePlanner(nodes, backoff, ids, nanoClock);
        SettlePolicy settling = new SettlePolicy(nodes, time.wallClock());
        compactions = new CompactPlanner(nodes, backoff, settling, nanoClock);
        work = new NodeWork(copies, compactions, verify, backoff, nanoClock, settings.checkChunksEvery());
        ReturnedNodes returned = new ReturnedNodes();
        audits = new ChunkAudits(group, nodes, returned, work, chunkIds);
        lifecycle = new NodeLifecycle(group, nodes, returned);
        maintenance = new Maintenance(nodes, time.wallClock(), this::propose);
        spread = new SpreadUpdater(group, nodes, this::propose);
        replicaChanges = new ReplicaChanges(group, nodes, ids, audits::hasReported);
        Replies replies = locator.replies();
        allocator = new Allocator(
                ids,
                nodes,
                new ChainPolicy(random),
                settings,
                () -> group.readNow(ContentsView::cluster),
                new SpaceReclaimer(group, nodes, work, settling, nanoClock)::reclaim);
        PackReader packs = new PackReader(packPorts.io(), nodes, (chunk, node) -> verify(node, chunk));
        PackedReplies packed = new PackedReplies(packs, packPorts.readers());
        PackWriter packWriter = new PackWriter(group, allocator::allocate, packs, packPorts.io());
        packer = new Packer(group, nodes, settling, packWriter, settings.chunkSizeBytes(), () -> mayPack(packPorts));
        subscribers = new InvalidationSubscribers(nanoClock);
        watching = new InvalidationService(
                subscribers,
                session -> group.confirmServing(),
                failure -> replies.refusal("watch", failure),
                nanoClock);
        changeLog = new ChangeLogService(group.group(), replies);
        backup = new BackupService(group.group(), replies, ReleasePause.NONE, nanoClock, () -> false);
        history = new HistoryService(group, replies, lostChunks);
        sweeper = new HistorySweeper(group.group());
        ContentsQueries queries = new ContentsQueries(nodes);
        copied = new CopiedChanges(group, nanoClock);
        contentsService = new ContentsService(group, this, replies, queries, packed, allocator, subscribers);

        held = new HeldVersion(group::openView, nanoClock);
        mirrorSource = new MirrorSourceService(group, replies, queries, packed, nodes, copied, held);
        stripesService = new StripesService(group, replies, nodes, this, held);
        retained = new RetainedService(group, replies, nodes, packPorts);
        membersService = new MembersService(group, this, replies, nodes, returned, work, maintenance, audits);
        locksService = new LocksService(group, replies, subscribers, settings.lockLease(), nanoClock);
        checksService = new ContentsChecksService(group, replies, nodes, work, settling, lostChunks);
        followLeadership(chunkIds, background);
    }

    private void followLeadership(ChunkIds chunkIds, Executor background) {
        group.group().addListener(chunkIds::onLeadership);
        group.group().addListener(this::prepareTerm);
        group.group().addListener(now -> background.execute(() -> onLeadership(now)));
    }

    /** The services for clients and nodes. */
    public List<ServerServiceDefinition> services() {
        return List.of(
                contentsService.bindService(),
                mirrorSource.bindService(),
                retained.bindService(),
                stripesService.bindService(),
                membersService.bindService(),
                watching.bindService(),
                changeLog.bindService(),
                backup.bindService(),
                history.bindService(),
                locksService.bindService(),
                checksService.bindService());
    }

    /** Runs on the group's thread, so that nothing is committed in the new term before it. */
    private void prepareTerm(Leadership now) {
        if (now.leads() && now.term() > FIRST_TERM) {
            subscribers.succeed();
        }
    }

    /** Periodic work; called about once a second by the background executor. */
    public void tick() {
        backup.tick();
        held.expire();
        if (!ready()) {
            space.clear();
            onLeadership(group.group().leadership());
            return;
        }
        refreshNodes();
        space.tick();
        spread.tick();
        replicaChanges.tick();
        try (ContentsView view = group.openView()) {
            copies.scanClasses(view, wallClock.instant());
            compactions.scanShortChunks(view, settings.chunkSizeBytes(), allocator::hasAmpleSpace);
            erasure.tick(view, wallClock.instant(), copies.rebalances(), audits::hasReported)
                    .ifPresent(this::propose);
        }
        maintenance.tick();
        lifecycle.tick();
        audits.tick().ifPresent(this::propose);
        releaseDropped();
        sweeper.tick();
        locksService.tick();
        watermark
                .advance(ids.next(), nanoClock.getAsLong())
                .ifPresent(below -> propose(LeaderCommands.voidBelow(below)));
        if (group.readNow(view -> view.hasAbandonedBelow(view.cluster().getVoidBelow()))) {
            propose(LeaderCommands.forgetAbandoned());
        }
    }

    /** Packs small files if that is due. Called about once a second by one thread, which it may block for a long time. */
    public void pack() {
        packer.tick();
    }

    private boolean mayPack(PackPorts ports) {
        if (closed || !ready()) {
            return false;
        }
        ports.throttle().run();
        return ready();
    }

    /** The next membership change, if this process leads and one is due. */
    public Optional<VoterPolicy.Change> memberChange() {
        if (!ready()) {
            return Optional.empty();
        }
        return VoterPolicy.next(
                VoterPolicy.deferring(nodes.peers(), group.group().learnersBehind()),
                group.group().members(),
                group.group().leadership().leaderRaftAddress(),
                LearnerPolicy.at(group.group().featureLevel()));
    }

    /** Whether this process leads and has finished initializing its term. */
    boolean ready() {
        return term != 0 && group.leads();
    }

    /** The id of the cluster's system; empty if it has none yet. */
    String systemId() {
        return systemId.get();
    }

    ReplicaChanges replicaChanges() {
        return replicaChanges;
    }

    LeaderSpace space() {
        return space;
    }

    /** Asks a node to verify its replica of a chunk, if the replica is recorded as intact. */
    void verify(int node, ChunkId chunk) {
        if (nodes.record(node).isPresent()) {
            group.readNow(view -> {
                work.suspect(view, node, chunk);
                return chunk;
            });
        }
    }

    /**
     * Applies the mirror duty that the supernode has assigned: records a new duty or renews the lease of the current
     * one.
     *
     * @param askedNanos when the answered report was sent, by this leader's clock
     */
    public void follow(ClusterDuty duty, long askedNanos) {
        if (!ready()) {
            return;
        }
        ClusterDuty recorded = group.serving().duty();
        ClusterDuty wanted = duty.getAlone()
                ? ClusterDuty.getDefaultInstance()
                : duty.toBuilder().clearLeaseMillis().build();
        if (recorded.equals(wanted)) {
            group.serving().renew(duty, askedNanos);
            return;
        }
        if (!recordsDuty.compareAndSet(false, true)) {
            return;
        }
        CompletableFuture<Void> _ = group.propose(
                        LeaderCommands.duty(duty, group.group().featureLevel()))
                .handle((outcome, failure) -> {
                    ids.reset();
                    if (duty.getServes() && !recorded.getServes()) {
                        // The other cluster has given mounts leases for their caches.
                        subscribers.succeed();
                    }
                    group.serving().reset();
                    group.serving().renew(duty, askedNanos);
                    copied.reset();
                    recordsDuty.set(false);
                    if (failure != null) {
                        LOG.info(
                                "the cluster's role in its mirror pair could not be recorded; retrying: {}",
                                failure.toString());
                    }
                    return null;
                });
    }

    /** Completes when the mirror has what was committed before, if clients are to wait for that. */
    CompletableFuture<Void> copied() {
        return copied.await();
    }

    /** Returns the number of chunks that cannot move to the disk class of their policy. */
    public long overflowedChunks() {
        return copies.overflowed();
    }

    public ErasurePlanner erasure() {
        return erasure;
    }

    public LostChunks lostChunks() {
        return lostChunks;
    }

    /** Only a leader receives heartbeats. */
    private boolean isDead(int node) {
        return ready() && nodes.health(node) == Health.DEAD;
    }

    /** Whether the mirror may still read this chunk. */
    boolean isHeldForMirror(ChunkId chunk) {
        return held.holds(chunk);
    }

    /** Whether clients are to wait for the mirror. */
    boolean awaitsCopies() {
        return copied.isAwaited();
    }

    /** Whether clients have waited for the mirror for too long. */
    public boolean areCopiesLate() {
        return copied.areLate();
    }

    /** Reloads the node table. */
    void refreshNodes() {
        nodes.update(group.readNow(ContentsView::nodes));
    }

    /** Proposes a command whose failure is only logged, because the next tick finds the same work again. */
    void propose(ContentsCommand command) {
        propose(List.of(command));
    }

    /** As {@link #propose(ContentsCommand)}, for small commands that belong together. */
    void propose(List<ContentsCommand> commands) {
        List<CompletableFuture<InternalOutcome>> outcomes = group.propose(commands);
        for (int at = 0; at < outcomes.size(); at++) {
            logFailure(commands.get(at), outcomes.get(at));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The stage handles every outcome.
    private static void logFailure(ContentsCommand command, CompletableFuture<InternalOutcome> result) {
        result.whenComplete((outcome, failure) -> {
            if (failure != null) {
                LOG.info("{} failed: {}", command.getCommandCase(), failure.toString());
            } else if (Refusals.refused(outcome.getRefusal())) {
                LOG.warn(
                        "{} refused: {}",
                        command.getCommandCase(),
                        outcome.getRefusal().getMessage());
            }
        });
    }

    /** Ends the streams, which last as long as their clients, and pending lock polls. */
    @Override
    public void close() {
        closed = true;
        held.release();
        watching.close();
        changeLog.close();
        backup.close();
        locksService.close();
    }

    private void onLeadership(Leadership now) {
        if (!now.leads()) {
            term = 0;
            held.release();
            copied.reset();
        } else if (now.term() != term) {
            begin(now.term());
        }
    }

    private void begin(long newTerm) {
        ids.reset();
        copied.reset();
        copies.clear();
        erasure.clear();
        compactions.clear();
        verify.clear();
        backoff.clear();
        lifecycle.begin();
        spread.begin();
        membersService.begin();
        locksService.begin();
        ContentsRecord cluster = group.readNow(ContentsView::cluster);
        if (cluster.getClusterUuid().isEmpty()) {
            propose(LeaderCommands.form(uuids.get().toString(), settings));
        } else if (cluster.getFormedReplicas() == 0
                && (cluster.getReplicas() != settings.replicas()
                        || cluster.getMinReplicas() != settings.minReplicas())) {
            LOG.warn(
                    "the cluster was created with replicas {} and min_replicas {}; ignoring this node's values"
                            + " {} and {}; to change the number of replicas, use dbfs cluster set",
                    cluster.getReplicas(),
                    cluster.getMinReplicas(),
                    settings.replicas(),
                    settings.minReplicas());
        }
        nodes.begin(group.readNow(ContentsView::nodes));
        watermark.begin(cluster.getNextChunkId(), nanoClock.getAsLong());
        term = newTerm;
        LOG.info(
                "leading the cluster in term {}: {} nodes, {} files, {} chunks, {} under-replicated",
                newTerm,
                nodes.records().size(),
                cluster.getFiles(),
                cluster.getChunks(),
                cluster.getChunksBelowCopies());
    }

    private void releaseDropped() {
        group.readNow(view -> {
            int[] count = new int[1];
            view.releasing(inode -> {
                propose(LeaderCommands.release(inode));
                return ++count[0] < RELEASES_PER_TICK;
            });
            return count[0];
        });
    }

    /** Deletes the history of snapshots that the supernode no longer has. */
    public void forgetSnapshots(List<Long> epochs) {
        sweeper.forget(epochs);
    }
}
