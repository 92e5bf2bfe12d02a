package io.dbfs.cluster.member;

import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.AbandonChunks;
import io.dbfs.proto.ChangeReplicas;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.CommitPack;
import io.dbfs.proto.ConfirmDropped;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.ForgetAbandoned;
import io.dbfs.proto.FormCluster;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.IndexSpace;
import io.dbfs.proto.JoinNode;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.RefreshChunks;
import io.dbfs.proto.ReleaseExtents;
import io.dbfs.proto.RemoveNode;
import io.dbfs.proto.RetireReplicaRequest;
import io.dbfs.proto.RewriteExtents;
import io.dbfs.proto.SetDisk;
import io.dbfs.proto.SetDuty;
import io.dbfs.proto.SetMaintenance;
import io.dbfs.proto.SetNodeState;
import io.dbfs.proto.SetSpread;
import io.dbfs.proto.SetZone;
import io.dbfs.proto.StorageClass;
import io.dbfs.proto.VoidChunks;
import java.util.List;

/** Builds the commands that a leader proposes itself. */
public final class LeaderCommands {
    private LeaderCommands() {}

    public static ContentsCommand form(String uuid, LeaderSettings settings) {
        return ContentsCommand.newBuilder()
                .setFormCluster(FormCluster.newBuilder()
                        .setClusterUuid(uuid)
                        .setReplicas(settings.replicas())
                        .setMinReplicas(settings.minReplicas()))
                .build();
    }

    public static ContentsCommand join(JoinRequest request) {
        return ContentsCommand.newBuilder()
                .setJoinNode(JoinNode.newBuilder().setRequest(request))
                .build();
    }

    public static ContentsCommand setState(int node, NodeState state) {
        return ContentsCommand.newBuilder()
                .setSetNodeState(SetNodeState.newBuilder().setNodeId(node).setState(state))
                .build();
    }

    /** Returns the command that moves a node's chunks elsewhere but keeps it in the cluster. */
    public static ContentsCommand drain(int node) {
        return ContentsCommand.newBuilder()
                .setSetNodeState(SetNodeState.newBuilder()
                        .setNodeId(node)
                        .setState(NodeState.LEAVING)
                        .setDrained(true))
                .build();
    }

    /** Returns the command that removes a node by force, which loses the chunks that only it stores. */
    public static ContentsCommand forceOut(int node) {
        return ContentsCommand.newBuilder()
                .setSetNodeState(SetNodeState.newBuilder()
                        .setNodeId(node)
                        .setState(NodeState.LEAVING)
                        .setForced(true))
                .build();
    }

    /** Marks a change of a node's state as the leader's own, so that it cannot undo a concurrent one by an operator. */
    public static ContentsCommand automatic(ContentsCommand change, int featureLevel) {
        return change.toBuilder()
                .setSetNodeState(
                        change.getSetNodeState().toBuilder().setAutomatic(featureLevel >= FeatureLevel.RELEASE_0_4))
                .build();
    }

    /** Records a planned stop of a node. */
    public static ContentsCommand stopped(NodeRecord node) {
        return ContentsCommand.newBuilder()
                .setSetNodeState(SetNodeState.newBuilder()
                        .setNodeId(node.getNodeId())
                        .setState(node.getState())
                        .setDrained(node.getDrained())
                        .setForced(node.getForced())
                        .setStopped(true))
                .build();
    }

    /** {@code untilMillis}: since the epoch; 0: ends the node's maintenance. */
    public static ContentsCommand maintenance(int node, long untilMillis) {
        return ContentsCommand.newBuilder()
                .setSetMaintenance(SetMaintenance.newBuilder().setNodeId(node).setUntilMillis(untilMillis))
                .build();
    }

    /** {@code zones}: 0 if there are not several. */
    public static ContentsCommand spread(int hosts, int zones) {
        return ContentsCommand.newBuilder()
                .setSetSpread(SetSpread.newBuilder().setHosts(hosts).setZones(zones))
                .build();
    }

    public static ContentsCommand zone(int node, String zone) {
        return ContentsCommand.newBuilder()
                .setSetZone(SetZone.newBuilder().setNodeId(node).setZone(zone))
                .build();
    }

    public static ContentsCommand disk(int node, DiskFacts disk) {
        return ContentsCommand.newBuilder()
                .setSetDisk(SetDisk.newBuilder().setNodeId(node).setDisk(disk))
                .build();
    }

    public static ContentsCommand retire(int node) {
        return ContentsCommand.newBuilder()
                .setRetireReplica(RetireReplicaRequest.newBuilder().setNodeId(node))
                .build();
    }

    /** Records what the cluster does in a mirror pair. */
    public static ContentsCommand duty(ClusterDuty duty, int featureLevel) {
        return ContentsCommand.newBuilder()
                .setSetDuty(SetDuty.newBuilder()
                        .setDuty(duty.toBuilder().clearLeaseMillis())
                        .setStampsWrites(featureLevel >= FeatureLevel.RELEASE_0_4))
                .build();
    }

    public static ContentsCommand remove(int node) {
        return ContentsCommand.newBuilder()
                .setRemoveNode(RemoveNode.newBuilder().setNodeId(node))
                .build();
    }

    public static ContentsCommand refresh(List<ChunkId> chunks, List<Integer> shortOfSpace) {
        return ContentsCommand.newBuilder()
                .setRefreshChunks(RefreshChunks.newBuilder()
                        .addAllChunkIds(chunks.stream().map(ChunkId::value).toList())
                        .addAllShortOfSpace(shortOfSpace))
                .build();
    }

    /** Corrects the records after a chunk audit. */
    public static ContentsCommand replicas(int node, List<Long> added, List<Long> removed, List<Integer> shortOfSpace) {
        return ContentsCommand.newBuilder()
                .setChangeReplicas(ChangeReplicas.newBuilder()
                        .setNodeId(node)
                        .addAllAdded(added)
                        .addAllRemoved(removed)
                        .addAllShortOfSpace(shortOfSpace))
                .build();
    }

    /** Records the changes of replicas that a heartbeat reports. */
    public static ContentsCommand replicas(HeartbeatRequest report, List<Integer> shortOfSpace) {
        return ContentsCommand.newBuilder()
                .setChangeReplicas(ChangeReplicas.newBuilder()
                        .setNodeId(report.getNodeId())
                        .addAllAdded(report.getCopiedList())
                        .addAllRemoved(report.getMissingList())
                        .addAllDamaged(report.getDamagedList())
                        .addAllShortOfSpace(shortOfSpace))
                .build();
    }

    public static ContentsCommand dropped(int node, List<Long> chunks) {
        return ContentsCommand.newBuilder()
                .setConfirmDropped(ConfirmDropped.newBuilder().setNodeId(node).addAllChunkIds(chunks))
                .build();
    }

    public static ContentsCommand voidBelow(long chunk) {
        return ContentsCommand.newBuilder()
                .setVoidChunks(VoidChunks.newBuilder().setBelow(chunk))
                .build();
    }

    public static ContentsCommand abandon(List<ChunkInfo> chunks) {
        return ContentsCommand.newBuilder()
                .setAbandonChunks(AbandonChunks.newBuilder().addAllChunks(chunks))
                .build();
    }

    public static ContentsCommand forgetAbandoned() {
        return ContentsCommand.newBuilder()
                .setForgetAbandoned(ForgetAbandoned.getDefaultInstance())
                .build();
    }

    public static ContentsCommand release(InodeId inode) {
        return ContentsCommand.newBuilder()
                .setReleaseExtents(ReleaseExtents.newBuilder().setInode(inode.value()))
                .build();
    }

    public static ContentsCommand rewrite(RewriteExtents rewrite) {
        return ContentsCommand.newBuilder().setRewriteExtents(rewrite).build();
    }

    /** See {@link CommitPack}. */
    public static ContentsCommand pack(ChunkInfo pack, List<RewriteExtents> files, StorageClass storage) {
        return ContentsCommand.newBuilder()
                .setCommitPack(
                        CommitPack.newBuilder().setPack(pack).addAllFiles(files).setStorageClass(storage))
                .build();
    }

    /** See {@link IndexSpace}. */
    public static ContentsCommand indexSpace() {
        return ContentsCommand.newBuilder()
                .setIndexSpace(IndexSpace.getDefaultInstance())
                .build();
    }
}
