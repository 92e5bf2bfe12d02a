package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.store.ChunkFormat;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.cluster.leader.ClusterLeader;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.mirror.MirrorWorker;
import io.dbfs.cluster.task.CopyHistogram;
import io.dbfs.cluster.task.LostChunks;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.ReplicaHealth;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.DiskFault;
import io.dbfs.proto.EnabledNode;
import io.dbfs.proto.EncodedChunks;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.support.host.ProcessProbe;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the node to the supernode and, if the node leads, its cluster as well. Not thread-safe. */
final class Reporter {
    private static final Logger LOG = LoggerFactory.getLogger(Reporter.class);

    /** Number of failures before a warning; an election causes one or two. */
    private static final int FAILURES_LOGGED = 3;

    private final String cluster;
    private final int replicas;
    /** Number of initial members in this node's configuration. */
    private final int founders;

    private final DiskNode disk;
    private final ClusterContact contact;
    private final Supplier<List<DiskFault>> faults;
    private final NodeIdentity identity;
    private final SystemIdentity system;
    private final ChunkStore store;

    private final MetadataRoles roles;
    private final LongSupplier nanoTime;
    private final SupernodeRequests supernodes;
    private final Acceptance acceptance;
    private final IntSupplier transfers;
    private final Supplier<List<EnabledNode>> neighbors;
    private final CapabilityKeys capabilityKeys;

    private final ProcessProbe process;

    private int failures;

    /** The last report. */
    private volatile NodeReport last = NodeReport.getDefaultInstance();

    /**
     * @param capabilityKeys kept up to date: the supernode mentions new ones in its replies
     */
    Reporter(
            NodeParts parts,
            DiskNode disk,
            ClusterContact contact,
            MetadataRoles roles,
            SupernodeRequests supernodes,
            Acceptance acceptance,
            CapabilityKeys capabilityKeys,
            Supplier<List<DiskFault>> faults) {
        this.cluster = parts.self().cluster();
        this.replicas = parts.settings().replicas();
        this.founders = parts.self().founders().size();
        this.disk = disk;
        this.contact = contact;
        this.faults = faults;
        this.identity = disk.parts().identity();
        this.system = parts.wire().security().system();
        this.store = disk.parts().store();

        this.roles = roles;
        this.nanoTime = System::nanoTime;
        this.supernodes = supernodes;
        this.acceptance = acceptance;
        this.transfers = parts.hostedServices().running();
        this.neighbors = parts.hostedServices().neighbors();
        this.capabilityKeys = capabilityKeys;

        this.process = new ProcessProbe(parts.wire().security(), InstantSource.system());
    }

    /**
     * Registers the metrics of the node and its cluster. Only the leader exports the latter, so that they are not
     * counted twice.
     */
    void describe(Metrics metrics) {
        metrics.gauge(
                "dbfs_host_cpu_ratio",
                "CPU utilization of this host, from 0 to 1.",
                () -> last.getLoad().getCpu());

        ofCluster(metrics, "dbfs_cluster_files", "Files in the cluster.", ClusterFigures::getFiles);
        ofCluster(
                metrics,
                "dbfs_cluster_chunks",
                "Chunks in the cluster, not counting replicas.",
                ClusterFigures::getChunks);
        ofCluster(
                metrics,
                "dbfs_cluster_referenced_bytes",
                "Bytes referenced by the files in the cluster.",
                ClusterFigures::getReferencedBytes);
        ofCluster(
                metrics,
                "dbfs_cluster_reclaimable_bytes",
                "Bytes on all replicas that compaction will free.",
                ClusterFigures::getReclaimableBytes);
        ofCluster(
                metrics,
                "dbfs_cluster_snapshot_bytes",
                "Bytes on all replicas that only snapshots hold.",
                ClusterFigures::getSnapshotBytes);
        ofCluster(
                metrics,
                "dbfs_cluster_under_replicated_chunks",
                "Chunks with fewer replicas than configured.",
                ClusterFigures::getChunksBelowCopies);
        ofCluster(metrics, "dbfs_cluster_lost_chunks", "Chunks that have no replica.", ClusterFigures::getChunksLost);
        ofCluster(
                metrics,
                "dbfs_cluster_misplaced_chunks",
                "Chunks whose replicas are on too few hosts or in too few zones.",
                ClusterFigures::getChunksMisplaced);
        describeErasure(metrics);
        describeMirror(metrics);
    }

    private void describeErasure(Metrics metrics) {
        ofCluster(
                metrics,
                "dbfs_cluster_encoded_chunks",
                "Chunks that are erasure-coded.",
                encoded(EncodedChunks::getChunks));
        ofCluster(
                metrics,
                "dbfs_cluster_encoded_bytes",
                "Total length of the erasure-coded chunks.",
                encoded(EncodedChunks::getBytes));
        ofCluster(
                metrics,
                "dbfs_cluster_encoded_stored_bytes",
                "Space that the erasure-coded chunks take on all nodes.",
                encoded(EncodedChunks::getStoredBytes));
        ofCluster(
                metrics,
                "dbfs_cluster_encoded_endangered_chunks",
                "Erasure-coded chunks that would not survive one more disk failure.",
                encoded(group -> group.getState().getFatalDisks() <= 1 ? group.getChunks() : 0));
        ofCluster(
                metrics,
                "dbfs_cluster_erasure_blocked_chunks",
                "Chunks that cannot get the layout of their erasure policy.",
                ClusterFigures::getChunksErasureBlocked);
    }

    private static ToLongFunction<ClusterFigures> encoded(ToLongFunction<EncodedChunks> figure) {
        return figures -> figures.getEncodedList().stream().mapToLong(figure).sum();
    }

    private void describeMirror(Metrics metrics) {
        ofCluster(
                metrics,
                "dbfs_cluster_retained_files",
                "File versions that were set aside because the other cluster of the mirror pair lacked them.",
                ClusterFigures::getRetainedFiles);
        metrics.gauges(
                "dbfs_mirror_complete", "1 if this mirror has finished its initial copy, otherwise 0.", values -> {
                    NodeReport current = last;
                    if (current.hasLag()) {
                        values.add(current.getLag().getCompares() ? 0 : 1, "cluster", cluster);
                    }
                });
        metrics.gauges(
                "dbfs_mirror_lag_seconds", "Age of the oldest change that this mirror has not copied.", values -> {
                    if (last.hasLag()) {
                        values.add(last.getLag().getMillis() / 1000.0, "cluster", cluster);
                    }
                });
    }

    private void ofCluster(Metrics metrics, String name, String help, ToLongFunction<ClusterFigures> figure) {
        metrics.gauges(name, help, values -> {
            NodeReport current = last;
            if (current.getLeads() && current.hasFigures()) {
                values.add(figure.applyAsLong(current.getFigures()), "cluster", cluster);
            }
        });
    }

    /** Sends one report, while the node belongs to its cluster. Repeated failures are logged once. */
    void report() {
        Optional<NodeIdentity.Joined> member = disk.isReported() ? membership() : Optional.empty();
        if (member.isEmpty()) {
            return;
        }
        try {
            long askedNanos = nanoTime.getAsLong();
            last = next(member.get());
            NodeReportReply reply = supernodes.report(last);
            system.adopt(reply.getSystemId());
            identity.inodeMark().raise(reply.getInodeMark());
            follow(reply.getFeatureLevel());
            // The previous release cannot read the newer format, and a downgrade is possible until the upgrade is
            // finalized.
            store.writeAs(
                    reply.getFeatureLevel() < FeatureLevel.LOCAL_DECISIONS ? ChunkFormat.BLOCKS : ChunkFormat.PAGES);
            if (reply.hasDuty()) {
                roles.leader().ifPresent(leader -> leader.follow(reply.getDuty(), askedNanos));
            }
            if (reply.getDeletedEpochsCount() > 0) {
                roles.leader().ifPresent(leader -> leader.forgetSnapshots(reply.getDeletedEpochsList()));
            }
            supernodes.refresh(capabilityKeys, reply);
            if (failures >= FAILURES_LOGGED) {
                LOG.info("node {} can reach the supernode again", disk.parts().name());
            }
            failures = 0;
            acceptance.reported();
        } catch (FsException failure) {
            failures++;
            if (failures == FAILURES_LOGGED) {
                LOG.warn(
                        "node {} cannot report to the supernode: open mounts keep using its data, but status and df omit it"
                                + " and new mounts may not find its cluster. {}",
                        disk.parts().name(),
                        failure.getMessage());
            }
            if (failure.errno() == Errno.EXDEV) {
                acceptance.foreignSupernode(String.valueOf(failure.getMessage()));
            } else if (failure.errno() == Errno.EEXIST) {
                acceptance.refusedBySupernode(failure.getMessage() + "; choose another name for the cluster");
            }
        }
    }

    /** Raises the cluster's feature level to that of the system. */
    private void follow(int systemLevel) {
        ReplicatedGroup contents = roles.group().map(ContentsGroup::group).orElse(null);
        if (contents != null
                && contents.leadership().leads()
                && contents.featureLevel() < Math.min(systemLevel, FeatureLevel.NEWEST)) {
            CompletableFuture<Void> _ = contents.raiseFeatureLevel(systemLevel).handle((level, failure) -> {
                if (failure != null) {
                    LOG.info("raising the feature level failed and will be retried: {}", failure.toString());
                }
                return null;
            });
        }
    }

    /** A restored node gets its ID from the leader. Without one, it uses the ID in its replica, so that it can be promoted. */
    private Optional<NodeIdentity.Joined> membership() {
        if (identity.nodeId() != 0) {
            return Optional.of(identity.get());
        }
        return roles.group()
                .filter(replica ->
                        replica.group().leadership().leaderRaftAddress().isEmpty()
                                && replica.group().health().state() == ReplicaHealth.State.RUNNING)
                .flatMap(replica -> replica.readNow(this::membershipIn));
    }

    private Optional<NodeIdentity.Joined> membershipIn(ContentsView view) {
        return view.nodes().stream()
                .filter(node -> node.getName().equals(disk.parts().name()))
                .findFirst()
                .map(node ->
                        new NodeIdentity.Joined(node.getNodeId(), view.cluster().getClusterUuid()));
    }

    private NodeReport next(NodeIdentity.Joined member) {
        NodeReport.Builder report = disk.complete(disk.measure())
                .setNodeId(member.nodeId())
                .setClusterUuid(member.clusterUuid())
                .setReplicas(replicas)
                .setInodeMark(identity.inodeMark().get())
                .addAllForeignPeers(system.foreignPeers().recent())
                .setTransfers(transfers.getAsInt())
                .setProcess(process.figures())
                .addAllNeighbors(neighbors.get())
                .addAllFaults(faults.get());
        roles.group()
                .filter(present -> present.leads() || !contact.isOutsideGroup())
                .ifPresent(present -> addLeadership(present, report));
        return report.build();
    }

    private static int activeNodes(ContentsView view) {
        return (int) view.nodes().stream()
                .filter(node -> node.getState() == NodeState.ACTIVE)
                .count();
    }

    private static ReplicaState state(ReplicaHealth.State state) {
        return switch (state) {
            case RUNNING -> ReplicaState.REPLICA_RUNNING;
            case HALTED -> ReplicaState.REPLICA_HALTED;
            case REFILLING -> ReplicaState.REPLICA_REFILLING;
        };
    }

    private void addLeadership(ContentsGroup group, NodeReport.Builder report) {
        Leadership leadership = group.group().leadership();
        ReplicaHealth health = group.group().health();
        report.setLeads(leadership.leads())
                .setTerm(leadership.term())
                .setFeatureLevel(group.group().featureLevel())
                .setReplica(ReplicaStatus.newBuilder()
                        .setState(state(health.state()))
                        .setDetail(health.detail()));
        if (leadership.leads()) {
            report.setDutyEpoch(group.serving().duty().getEpoch())
                    .setServing(group.serving().isValid())
                    .setAwaitsCopies(group.serving().duty().getAwaitsCopies())
                    .setCopiesLate(
                            roles.leader().map(ClusterLeader::areCopiesLate).orElse(false));
            if (report.getDutyEpoch() != 0) {
                report.setDuty(group.serving().duty());
            }
            roles.mirror().flatMap(MirrorWorker::lag).ifPresent(report::setLag);
        }
        boolean leaderless = leadership.leaderRaftAddress().isEmpty();
        if (leadership.leads() || (leaderless && health.state() == ReplicaHealth.State.RUNNING)) {
            List<Member> members = group.group().members();
            group.readNow(view -> addContents(view, members, report));
        }
    }

    private NodeReport.Builder addContents(ContentsView view, List<Member> members, NodeReport.Builder report) {
        ContentsRecord record = view.cluster();
        if (record.getClusterUuid().isEmpty()) {
            // It has just joined and has no replicated state yet.
            return report;
        }
        LostChunks.Count lost = roles.leader().orElseThrow().lostChunks().countWithProgress(view);
        return report.setReplicas(record.getReplicas())
                .addAllMembers(
                        view.nodes().stream().map(node -> member(node, members)).toList())
                .setFigures(ClusterFigures.newBuilder()
                        .setFiles(record.getFiles() - record.getRetainedFiles())
                        .setRetainedFiles(record.getRetainedFiles())
                        .setRetainedBytes(record.getRetainedBytes())
                        .setChunks(record.getChunks())
                        .setNodes(Math.max(founders, activeNodes(view)))
                        .setReferencedBytes(record.getReferencedBytes())
                        .setReclaimableBytes(record.getReclaimableBytes())
                        .setSnapshotBytes(record.getSnapshotBytes())
                        .setSnapshotMetadataBytes(view.history().summary().getBytes())
                        .addAllEpochs(view.history().epochs())
                        .setChunksBelowCopies(record.getChunksBelowCopies())
                        .setChunksLost(lost.chunks())
                        .setCountingLost(lost.incomplete())
                        .setChunksMisplaced(record.getChunksMisplaced())
                        .setDisks(record.getDisks())
                        .setErasure(record.getErasure())
                        .addAllEncoded(record.getEncodedList())
                        .setChunksErasureBlocked(
                                roles.leader().orElseThrow().erasure().blocked())
                        .setChunksOverflowed(roles.leader().orElseThrow().overflowedChunks())
                        .setFewestReplicas(ReplicaCounts.fewest(record))
                        .setMostReplicas(ReplicaCounts.most(record))
                        .addAllChunksByCopies(CopyHistogram.of(view, lost.chunks()))
                        .setRollback(view.timeline().rollback())
                        .addAllPins(view.pins()));
    }

    private static NodeStatus member(NodeRecord node, List<Member> members) {
        return NodeStatus.newBuilder()
                .setNodeId(node.getNodeId())
                .setName(node.getName())
                .setAddress(node.getAddress())
                .setStopped(node.getStopped())
                .setHealth(node.getState() == NodeState.GONE ? Health.DEAD : Health.HEALTH_UNSPECIFIED)
                .setVotes(members.contains(Member.voter(node.getRaftAddress())))
                .setDrains(node.getState() == NodeState.LEAVING)
                .setMaintenanceUntilMillis(node.getMaintenanceUntilMillis())
                .setHost(FailureDomain.of(node).host())
                .setDisk(node.getDisk())
                .build();
    }
}
