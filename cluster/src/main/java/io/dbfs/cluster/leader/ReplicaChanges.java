package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.DomainCount;
import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.contents.state.Reclassification;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.common.StorageClasses;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.ReservedIds;
import io.dbfs.proto.ClassParts;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.Reclassify;
import io.dbfs.proto.SetFileClassesRequest;
import io.dbfs.proto.SetReplicasReply;
import io.dbfs.proto.SetReplicasRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts changes of the number of replicas and drives their application to the chunks. No method blocks. */
final class ReplicaChanges {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaChanges.class);
    /** Bounds the share of the state machine's time that a change takes. */
    private static final int STEPS_PER_TICK = 5;

    private final ContentsGroup group;
    private final NodeMonitor nodes;
    private final ReservedIds ids;
    private final IntPredicate isAudited;
    private final AtomicBoolean advancing = new AtomicBoolean();

    ReplicaChanges(ContentsGroup group, NodeMonitor nodes, ReservedIds ids, IntPredicate isAudited) {
        this.group = group;
        this.nodes = nodes;
        this.ids = ids;
        this.isAudited = isAudited;
    }

    /**
     * Changes the cluster's default.
     *
     * @throws FsException EINVAL if it would be raised above the number of hosts
     */
    CompletableFuture<SetReplicasReply> set(SetReplicasRequest request) {
        int replicas = request.getReplicas();
        ReplicaLimits.requireValid(replicas);
        int hosts = DomainCount.of(active().map(FailureDomain::of).toList()).hosts();
        if (replicas > hosts && replicas > group.readNow(ContentsView::cluster).getReplicas()) {
            throw new FsException(Errno.EINVAL, ReplicaLimits.tooFewHosts("the cluster", replicas, hosts));
        }
        return propose(ContentsCommand.newBuilder().setSetReplicas(request)).thenApply(reply -> {
            // The ids that are reserved already count as placed before the change.
            ids.reset();
            return reply;
        });
    }

    /** Changes the class of files. */
    CompletableFuture<SetReplicasReply> set(SetFileClassesRequest request) {
        if (request.getParts() != ClassParts.PART_REPLICAS
                || request.getStorageClass().hasDisks()
                || request.getStorageClass().hasErasure()) {
            requireDiskClasses();
        }
        return propose(ContentsCommand.newBuilder().setSetFileClasses(request));
    }

    /** Changes the cluster's default disk policy. */
    CompletableFuture<SetReplicasReply> set(DiskPolicy policy) {
        requireDiskClasses();
        return propose(ContentsCommand.newBuilder().setSetDiskPolicy(policy));
    }

    private void requireDiskClasses() {
        if (group.group().featureLevel() < FeatureLevel.RELEASE_0_4) {
            throw StorageClasses.unsupported();
        }
    }

    private CompletableFuture<SetReplicasReply> propose(ContentsCommand.Builder command) {
        if (group.group().featureLevel() < FeatureLevel.RELEASE_0_3) {
            throw new FsException(
                    Errno.EOPNOTSUPP,
                    "changing the number of replicas requires a finalized upgrade: dbfs upgrade finalize");
        }
        return group.propose(command.build())
                .thenApply(outcome -> SetReplicasReply.newBuilder()
                        .setRefusal(outcome.getRefusal())
                        .build());
    }

    /** Continues a change, unless the steps of the last tick are still running. */
    void tick() {
        if (!isDue() || !advancing.compareAndSet(false, true)) {
            return;
        }
        CompletableFuture<Void> _ = advance(STEPS_PER_TICK).handle((done, failure) -> {
            advancing.set(false);
            if (failure != null) {
                LOG.info("applying a changed number of replicas failed and will be retried: {}", failure.toString());
            }
            return null;
        });
    }

    private CompletableFuture<Void> advance(int steps) {
        return group.propose(ContentsCommand.newBuilder()
                        .setReclassify(Reclassify.newBuilder().addAllShortOfSpace(nodes.shortOfSpace()))
                        .build())
                .thenCompose(
                        outcome -> steps > 1 && isDue() ? advance(steps - 1) : CompletableFuture.completedFuture(null));
    }

    /**
     * Replicas on an unreachable node count until it is declared dead, and those that a power loss has destroyed count until
     * the node's audit. They must not be the ones that remain, so a change waits. Nodes of release 0.3 confirm no audits.
     */
    private boolean isDue() {
        return Reclassification.isPending(group.readNow(ContentsView::cluster))
                && active().allMatch(node -> nodes.health(node.getNodeId()) == Health.HEALTHY)
                && (!group.hasTimeline()
                        || active().mapToInt(NodeRecord::getNodeId).allMatch(isAudited));
    }

    private Stream<NodeRecord> active() {
        return nodes.records().stream()
                .filter(node ->
                        node.getState() == NodeState.ACTIVE && !node.getDisk().getMetadataOnly());
    }
}
