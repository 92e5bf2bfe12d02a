package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.cluster.chunk.store.ChunkUsage;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.HeartbeatReply;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.HostLoad;
import io.dbfs.proto.JoinReply;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.LeaveRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.StoppingRequest;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.support.host.HostStatistics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster member: joins, sends heartbeats and executes the work received in reply. {@link #beat} is called by one thread at a
 * time.
 */
final class StorageNode {
    private static final Logger LOG = LoggerFactory.getLogger(StorageNode.class);

    /** Number of failed heartbeats before a warning; the election at every start causes one or two. */
    private static final int FAILED_BEATS_LOGGED = 5;
    /** A new leader is elected within this time after a planned stop of the old one. */
    private static final Duration ANNOUNCE_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration ANNOUNCE_PAUSE = Duration.ofMillis(100);
    /** A node that has moved to another address is accepted a few seconds after its last heartbeat from the old one. */
    private static final int DUPLICATE_JOINS_MAX = 10;

    private final JoinRequest self;
    private final NodeIdentity identity;
    private final SystemIdentity system;
    private final String zone;
    private final ClusterContact contact;
    private final DiskFacts facts;
    private final ChunkStore store;
    private final HostStatistics statistics;
    private final GroupCalls leader;
    private final HeartbeatReport report;
    private final NodeTasks tasks;
    private final TaskReport visible;
    private final Acceptance acceptance;
    private final CompletableFuture<Void> firstJoined = new CompletableFuture<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private boolean joined;
    private int failedBeats;
    private int duplicateJoins;
    private volatile boolean clusterHoldsFiles;
    private volatile boolean isDuplicate;
    private volatile boolean leaving;
    private volatile boolean stopping;
    private volatile String announceFailure = "no answer";
    private volatile String trouble = "no answer from its cluster yet";
    private volatile HostLoad load = HostLoad.getDefaultInstance();

    /** {@code self}: this node's name and addresses. */
    StorageNode(
            SharedParts shared,
            DiskParts parts,
            JoinRequest self,
            HeartbeatReport report,
            NodeTasks tasks,
            TaskReport visible,
            Acceptance acceptance) {
        this.self = self;
        this.identity = parts.identity();
        this.system = shared.system();
        this.contact = shared.contact();
        this.facts = parts.facts();
        this.zone = shared.self().domain().zone();
        this.store = parts.store();
        this.statistics = parts.statistics();
        this.leader = shared.leader();
        this.report = report;
        this.tasks = tasks;
        this.visible = visible;
        this.acceptance = acceptance;
    }

    /** Sends a heartbeat and starts the work received in reply. A failure is retried with the next heartbeat. */
    void beat() {
        if (left.isDone() || stopping) {
            return;
        }
        try {
            if (!joined) {
                join();
            }
            exchange();
            failedBeats = 0;
        } catch (FsException failure) {
            onFailure(failure);
        }
    }

    /** Decommissions the node; completes when all of its chunks are copied and it is removed from the cluster. */
    CompletableFuture<Void> leave() {
        LeaveRequest request =
                LeaveRequest.newBuilder().setNodeId(identity.nodeId()).build();
        leader.callOnce(MembersGrpc.getLeaveMethod(), request);
        leaving = true;
        return left;
    }

    /** Whether the node has been removed from the cluster, so that its process can be stopped. */
    boolean hasLeft() {
        return left.isDone();
    }

    /**
     * Stops the heartbeats and announces a planned stop to the leader. Returns when the leader has acknowledged it, or after a
     * few seconds.
     *
     * @param beats the heartbeats' thread, on which the announcement is retried
     */
    void announceStop(ScheduledExecutorService beats) {
        stopping = true;
        CompletableFuture<Boolean> acknowledged = new CompletableFuture<>();
        ScheduledFuture<?> tries;
        try {
            tries = beats.scheduleWithFixedDelay(
                    () -> tryToAnnounce(acknowledged), 0, ANNOUNCE_PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.debug("node {} is already closed", self.getName());
            return;
        }
        try {
            if (acknowledged.get(ANNOUNCE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.info("node {} is stopping; its cluster delays repair until `restart_timeout`", self.getName());
            }
        } catch (TimeoutException | ExecutionException e) {
            LOG.warn(
                    "node {} is stopping but could not notify its cluster's leader, so its chunks will be"
                            + " re-replicated after `dead_after` instead of `restart_timeout`: {}",
                    self.getName(),
                    announceFailure);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            tries.cancel(false);
        }
    }

    /**
     * Tries once. Completes {@code acknowledged} with false if the cluster does not know the node, so that no repair has to be
     * delayed.
     */
    private void tryToAnnounce(CompletableFuture<Boolean> acknowledged) {
        // This is checked on the heartbeats' thread, because a join that is in progress can change both.
        if (identity.nodeId() == 0 || isDuplicate) {
            acknowledged.complete(false);
            return;
        }
        StoppingRequest request =
                StoppingRequest.newBuilder().setNodeId(identity.nodeId()).build();
        try {
            leader.callOnce(MembersGrpc.getStoppingMethod(), request);
            acknowledged.complete(true);
        } catch (FsException failure) {
            if (failure.errno() == Errno.ESTALE) {
                acknowledged.complete(false);
            }
            announceFailure = String.valueOf(failure.getMessage());
        }
    }

    /** Completes when the node has joined after its start. */
    CompletableFuture<Void> joined() {
        return firstJoined;
    }

    /** Whether the cluster has refused this process because another one is running as the same node. */
    boolean isDuplicate() {
        return isDuplicate;
    }

    /** Whether the cluster may hold files of some namespace, as far as this node knows. */
    boolean mayHoldFiles() {
        return identity.accepted() || clusterHoldsFiles || store.usage().bytes() > 0;
    }

    /** Reason of the last failed heartbeat. */
    String trouble() {
        return trouble;
    }

    /** The host's load as of the last heartbeat. */
    HostLoad load() {
        return load;
    }

    private void join() {
        NodeIdentity.Joined before = identity.get();
        JoinRequest request = self.toBuilder()
                .setNodeId(before.nodeId())
                .setClusterUuid(before.clusterUuid())
                .build();
        JoinReply reply;
        try {
            reply = leader.callOnce(MembersGrpc.getJoinMethod(), request);
        } catch (FsException refusal) {
            isDuplicate |= refusal.errno() == Errno.EBUSY;
            refusalOfJoin(refusal).ifPresent(acceptance::refused);
            throw refusal;
        }
        system.adopt(reply.getSystemId());
        clusterHoldsFiles = reply.getHoldsFiles();
        isDuplicate = false;
        duplicateJoins = 0;
        identity.set(new NodeIdentity.Joined(reply.getNodeId(), reply.getClusterUuid()));
        joined = true;
        contact.joined(reply.getClusterUuid());
        firstJoined.complete(null);
        acceptance.joined();
        LOG.info("node {} has the ID {} in cluster {}", self.getName(), reply.getNodeId(), reply.getClusterUuid());
    }

    /** An explanation for a permanent refusal; empty for a temporary one. */
    private Optional<String> refusalOfJoin(FsException refusal) {
        return switch (refusal.errno()) {
            case EEXIST ->
                Optional.of(refusal.getMessage()
                        + "; give this node another name, or remove the other node with: dbfs node remove "
                        + self.getName());
            case ESTALE ->
                Optional.of("it was removed from the cluster, or its data directory belongs to another node; "
                        + (facts.getChunksOnly()
                                ? "on its host, run: dbfs node detach " + self.getName()
                                : "to add it as a new node, start it with an empty data directory")
                        + " (" + refusal.getMessage() + ")");
            case EBUSY ->
                ++duplicateJoins < DUPLICATE_JOINS_MAX
                        ? Optional.empty()
                        : Optional.of(
                                refusal.getMessage()
                                        + ". Probably its data directory was copied; to add a node, give it another name and an empty data directory");
            default -> Optional.empty();
        };
    }

    private void exchange() {
        load = sample();
        ChunkUsage usage = store.usage();
        if (facts.getChunksOnly()
                && usage.usableFreeBytes() == 0
                && Files.notExists(Path.of(facts.getPath(), DataDirectory.LOCK_FILE))) {
            // The disk has just disappeared. If it were reported as full, writes would fail instead of waiting.
            return;
        }
        HeartbeatRequest.Builder builder = HeartbeatRequest.newBuilder()
                .setClusterUuid(identity.get().clusterUuid())
                .setNodeId(identity.nodeId())
                .setLoad(load)
                .setUsableFreeBytes(usage.usableFreeBytes())
                .setChunkBytes(usage.bytes())
                .setFilesystem(store.filesystem())
                .setZone(zone)
                .setDisk(facts)
                .setAddress(self.getAddress())
                .setIdleWorkers(tasks.idle());
        report.writeTo(builder);
        visible.writeTo(builder);
        HeartbeatRequest request = builder.build();
        HeartbeatReply reply = leader.callOnce(MembersGrpc.getHeartbeatMethod(), request);
        report.acknowledged(request);
        contact.onHeartbeat(facts, reply);
        leaving = reply.getLeaving();
        tasks.take(reply);
    }

    private HostLoad sample() {
        io.dbfs.support.host.HostLoad sample = statistics.sample();
        return HostLoad.newBuilder()
                .setCpu(sample.cpu())
                .setMemoryTotalBytes(sample.memoryTotalBytes())
                .setMemoryAvailableBytes(sample.memoryAvailableBytes())
                .setDiskTotalBytes(sample.diskTotalBytes())
                .setDiskFreeBytes(sample.diskFreeBytes())
                .setDiskBusy(sample.diskBusy())
                .build();
    }

    private void onFailure(FsException failure) {
        if (failure.errno() == Errno.ESTALE && joined) {
            joined = false;
            if (leaving) {
                LOG.info("node {} has left its cluster", self.getName());
                left.complete(null);
                return;
            }
        }
        trouble = String.valueOf(failure.getMessage());
        failedBeats++;
        if (failedBeats == FAILED_BEATS_LOGGED && identity.nodeId() == 0) {
            LOG.warn("node {} cannot join its cluster yet: {}", self.getName(), trouble);
        } else if (failedBeats == FAILED_BEATS_LOGGED) {
            LOG.warn(
                    "node {} cannot reach the leader of its cluster. It keeps its data; after `dead_after` the"
                            + " other nodes re-replicate its chunks if they have quorum: {}",
                    self.getName(),
                    trouble);
        }
    }
}
