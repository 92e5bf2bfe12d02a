package io.dbfs.admin.status;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import io.dbfs.admin.connection.Replicas;
import io.dbfs.admin.connection.StatusMerge;
import io.dbfs.admin.tree.DiskPolicyView;
import io.dbfs.admin.tree.EncodedView;
import io.dbfs.admin.tree.ErasurePolicyView;
import io.dbfs.admin.tree.SnapshotViews;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import io.dbfs.proto.HostLoad;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.PairStatus;
import io.dbfs.proto.Protection;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.SupernodeStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The status as JSON. The component names of these records are the format: they may be added, but not changed or removed. Unknown
 * values are null.
 */
public final class StatusJson {
    private static final String UNKNOWN = "unknown";
    /** Shared, because Gson caches the results of reflection. */
    private static final Gson JSON = new GsonBuilder()
            .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
            .serializeNulls()
            .setPrettyPrinting()
            .create();

    /** Mounts renew their session every 2 s. */
    private static final long MOUNT_SUSPECT_MILLIS = 6_000;

    private StatusJson() {}

    /**
     * The status as JSON.
     *
     * @param now the time of the reply
     */
    public static String render(GetStatusReply status, Instant now) {
        return JSON.toJson(system(status, now));
    }

    /** Returns the status as a JSON tree. */
    public static JsonObject tree(GetStatusReply status, Instant now) {
        return JSON.toJsonTree(system(status, now)).getAsJsonObject();
    }

    private static SystemView system(GetStatusReply status, Instant now) {
        boolean fromLeader = !Refusals.refused(status.getRefusal());
        boolean known = StatusMerge.isKnown(status);
        return new SystemView(
                now.truncatedTo(ChronoUnit.MILLIS).toString(),
                status.getSupernodesList().stream()
                        .filter(SupernodeStatus::getLeads)
                        .map(SupernodeStatus::getAddress)
                        .findFirst()
                        .orElse(null),
                stateAge(status, fromLeader),
                status.getPartial(),
                status.getSupernodesList().stream().map(StatusJson::supernode).toList(),
                status.getClustersList().stream().map(StatusJson::cluster).toList(),
                status.getMountsList().stream()
                        .map(mount -> mount(mount, fromLeader))
                        .toList(),
                ChangePins.of(status),
                fromLeader && status.hasTotalBytes() ? status.getTotalBytes() : null,
                fromLeader && status.hasFreeBytes() ? status.getFreeBytes() : null,
                known ? status.getInodes() : null,
                known ? status.getOrphans() : null,
                known ? status.getReleasesPending() : null,
                protection(status.getProtection()),
                status.getSystemId().isEmpty() ? null : status.getSystemId(),
                status.hasSnapshots() ? SnapshotViews.Summary.of(status) : null,
                known ? BackupTargetView.of(status, now) : null,
                status.getFindingsList().stream().map(FindingView::of).toList());
    }

    /** One word; null if it is not known. */
    public static @Nullable String protection(Protection protection) {
        return switch (protection) {
            case PROTECTION_OFF -> "off";
            case PROTECTION_OPTIONAL -> "optional";
            case PROTECTION_REQUIRED -> "required";
            case PROTECTION_UNSPECIFIED, UNRECOGNIZED -> null;
        };
    }

    private static @Nullable Double stateAge(GetStatusReply status, boolean fromLeader) {
        if (fromLeader) {
            return 0.0;
        }
        return status.hasStateAgeMillis() ? status.getStateAgeMillis() / 1000.0 : null;
    }

    private static SupernodeView supernode(SupernodeStatus supernode) {
        String replica = Replicas.state(supernode.getReplica());
        return new SupernodeView(
                supernode.getAddress(),
                supernode.getLeads(),
                supernode.getReplica().getState() == ReplicaState.REPLICA_RUNNING ? "healthy" : replica,
                supernode.getVersion(),
                replica,
                supernode.getReplica().getDetail());
    }

    private static ClusterView cluster(ClusterStatus cluster) {
        @Nullable ClusterFigures figures = cluster.hasFigures() ? cluster.getFigures() : null;
        return new ClusterView(
                cluster.getClusterId(),
                cluster.getName(),
                cluster.getLeader(),
                cluster.getTerm(),
                cluster.getReplicas(),
                figures == null ? null : figures.getFiles(),
                figures == null ? null : figures.getChunks(),
                figures == null ? null : figures.getChunksBelowCopies(),
                figures == null ? null : figures.getChunksLost(),
                figures == null ? null : figures.getChunksMisplaced(),
                figures == null || figures.getChunksByCopiesCount() == 0 ? null : figures.getChunksByCopiesList(),
                cluster.getNodesList().stream()
                        .mapToLong(NodeStatus::getChunkBytes)
                        .sum(),
                figures == null ? null : figures.getReferencedBytes(),
                figures == null ? null : figures.getReclaimableBytes(),
                figures == null ? null : figures.getSnapshotBytes(),
                cluster.hasTotalBytes() ? cluster.getTotalBytes() : null,
                cluster.getFreeBytes(),
                mirror(cluster.getPair()),
                DiskPolicyView.of(cluster.getFigures().getDisks()),
                ErasurePolicyView.of(cluster.getFigures().getErasure()),
                EncodedView.of(cluster),
                figures == null ? null : figures.getChunksErasureBlocked(),
                cluster.getClassesList().stream()
                        .map(space -> new ClassView(
                                DiskClasses.text(space.getDiskClass()),
                                space.getUsedBytes() + space.getFreeBytes(),
                                space.getFreeBytes()))
                        .toList(),
                cluster.getNodesList().stream().map(StatusJson::node).toList());
    }

    private static @Nullable MirrorView mirror(PairStatus pair) {
        if (pair.getPartner().isEmpty()) {
            return null;
        }
        MirrorLag lag = pair.getLag();
        boolean copies = pair.hasLag();
        return new MirrorView(
                pair.getPartner(),
                pair.getServes(),
                pair.getDetached(),
                pair.getSync(),
                pair.getInSync(),
                copies ? lag.getFiles() : null,
                copies ? lag.getBytes() : null,
                copies ? lag.getMillis() / 1000.0 : null,
                copies ? lag.getCompares() : null,
                pair.getAwaitsPartner());
    }

    /** Only the leader receives renewals of mounts. */
    private static MountView mount(MountStatus mount, boolean fromLeader) {
        boolean silent = mount.getSilentMillis() >= MOUNT_SUSPECT_MILLIS;
        return new MountView(
                Long.toUnsignedString(mount.getSession()),
                mount.getHost(),
                mount.getMountPoint(),
                mount.getVersion(),
                fromLeader ? silent ? "suspect" : "healthy" : UNKNOWN,
                fromLeader ? mount.getSilentMillis() : null,
                mount.getLeases(),
                mount.hasRestarts() ? mount.getRestarts().getCrashes() : null,
                mount.hasRestarts() ? mount.getRestarts().getReloads() : null);
    }

    private static NodeView node(NodeStatus node) {
        HostLoad load = node.getLoad();
        boolean reported = node.hasLoad();
        long until = node.getMaintenanceUntilMillis();
        return new NodeView(
                node.getNodeId(),
                node.getName(),
                node.getAddress(),
                node.getHost(),
                DiskClasses.text(node.getDisk().getDiskClass()),
                node.getDisk().getMetadataOnly(),
                node.getHealth() == Health.HEALTH_UNSPECIFIED
                        ? UNKNOWN
                        : node.getHealth().name().toLowerCase(Locale.ROOT),
                node.getSilentMillis(),
                node.getStopped(),
                node.getLeads(),
                reported ? load.getCpu() : null,
                reported ? load.getMemoryTotalBytes() : null,
                reported ? load.getMemoryAvailableBytes() : null,
                reported ? load.getDiskTotalBytes() : null,
                reported ? load.getDiskFreeBytes() : null,
                reported ? load.getDiskBusy() : null,
                reported ? node.getUsableFreeBytes() : null,
                reported ? node.getChunkBytes() : null,
                node.getVersion(),
                Replicas.state(node.getReplica()),
                node.getReplica().getDetail(),
                until == 0 ? null : Instant.ofEpochMilli(until).toString());
    }

    private record SystemView(
            String time,
            @Nullable String leader,
            @Nullable Double stateAgeSeconds,
            boolean partial,
            List<SupernodeView> supernodes,
            List<ClusterView> clusters,
            List<MountView> mounts,
            List<ChangePins.View> changePins,
            @Nullable Long totalBytes,
            @Nullable Long freeBytes,
            @Nullable Long inodes,
            @Nullable Long orphans,
            @Nullable Long releasesPending,
            @Nullable String security,
            @Nullable String systemId,
            SnapshotViews.@Nullable Summary snapshots,
            @Nullable List<BackupTargetView> contentBackups,
            List<FindingView> findings) {}

    private record SupernodeView(
            String address, boolean leads, String health, String version, String replica, String replicaDetail) {}

    private record ClusterView(
            int id,
            String name,
            String leader,
            long term,
            int replicas,
            @Nullable Long files,
            @Nullable Long chunks,
            @Nullable Long chunksBelowCopies,
            @Nullable Long chunksLost,
            @Nullable Long chunksMisplaced,
            @Nullable List<Long> chunksByCopies,
            long storedBytes,
            @Nullable Long referencedBytes,
            @Nullable Long reclaimableBytes,
            @Nullable Long snapshotBytes,
            @Nullable Long totalBytes,
            long freeBytes,
            @Nullable MirrorView mirror,
            @Nullable DiskPolicyView disks,
            @Nullable ErasurePolicyView erasure,
            List<EncodedView> encoded,
            @Nullable Long chunksErasureBlocked,
            List<ClassView> classes,
            List<NodeView> nodes) {}

    private record ClassView(String diskClass, long totalBytes, long freeBytes) {}

    /** The lag is null in clusters that copy nothing. */
    private record MirrorView(
            String partner,
            boolean serves,
            boolean detached,
            boolean sync,
            boolean inSync,
            @Nullable Long lagFiles,
            @Nullable Long lagBytes,
            @Nullable Double lagSeconds,
            @Nullable Boolean compares,
            boolean awaitsPartner) {}

    private record NodeView(
            int id,
            String name,
            String address,
            String host,
            String diskClass,
            boolean metadataOnly,
            String health,
            long silentMillis,
            boolean stopped,
            boolean leads,
            @Nullable Double cpu,
            @Nullable Long memoryTotalBytes,
            @Nullable Long memoryAvailableBytes,
            @Nullable Long diskTotalBytes,
            @Nullable Long diskFreeBytes,
            @Nullable Double diskBusy,
            @Nullable Long usableFreeBytes,
            @Nullable Long chunkBytes,
            String version,
            String replica,
            String replicaDetail,
            @Nullable String maintenanceUntil) {}

    private record MountView(
            String session,
            String host,
            String mountPoint,
            String version,
            String health,
            @Nullable Long silentMillis,
            int leases,
            @Nullable Integer crashes,
            @Nullable Integer reloads) {}
}
