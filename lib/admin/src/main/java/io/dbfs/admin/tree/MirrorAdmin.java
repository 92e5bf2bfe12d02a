package io.dbfs.admin.tree;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.proto.ChangeMirrorRequest;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.MirrorChange;
import io.dbfs.proto.PairStatus;
import io.dbfs.proto.RegistryGrpc;
import java.util.List;
import java.util.Optional;

/** Asks the supernode to change a mirror. */
public record MirrorAdmin(SystemAccess system) {
    /** The feature level from which clusters retain files, and let an administrator compare them. */
    public static final int RETAINING_LEVEL = 3;

    /** Returns the other cluster of a cluster's pair. */
    public static Optional<ClusterStatus> partnerOf(ClusterStatus cluster, List<ClusterStatus> all) {
        return all.stream()
                .filter(other -> other.getName().equals(cluster.getPair().getPartner()))
                .findFirst();
    }

    /** Returns the cluster of this home's pair that does not serve, unless replication has ended. */
    public static Optional<ClusterStatus> standbyOf(ClusterStatus home, List<ClusterStatus> all) {
        return partnerOf(home, all)
                .filter(partner -> !home.getPair().getDetached())
                .map(partner -> home.getPair().getServes() ? partner : home);
    }

    /** Whether a cluster is down while the other cluster of its pair is responsible for the files, as after a failover. */
    public static boolean isStoppedStandby(ClusterStatus cluster) {
        return cluster.getLeader().isEmpty()
                && !cluster.getPair().getPartner().isEmpty()
                && !cluster.getPair().getServes();
    }

    /** Starts replicating a cluster to a new one. */
    public void mirror(String cluster, String mirror, boolean sync) {
        change(ChangeMirrorRequest.newBuilder()
                .setChange(MirrorChange.MIRROR)
                .setCluster(cluster)
                .setMirror(mirror)
                .setSync(sync));
    }

    /** Stops replicating a cluster. */
    public void unmirror(String cluster) {
        change(ChangeMirrorRequest.newBuilder().setChange(MirrorChange.UNMIRROR).setCluster(cluster));
    }

    /** One step of a failover; returns whether the mirror serves. */
    public boolean fail(String cluster, boolean force) {
        return change(ChangeMirrorRequest.newBuilder()
                .setChange(MirrorChange.FAIL)
                .setCluster(cluster)
                .setForce(force));
    }

    /** Performs one step of a failback, and returns whether the recovered cluster is serving. */
    public boolean recover(String cluster, boolean force) {
        return change(ChangeMirrorRequest.newBuilder()
                .setChange(MirrorChange.RECOVER)
                .setCluster(cluster)
                .setForce(force));
    }

    private boolean change(ChangeMirrorRequest.Builder request) {
        return system.supernode(RegistryGrpc.getChangeMirrorMethod(), request.build())
                .getDone();
    }

    /** Returns the names of the clusters that have a mirror. */
    public List<String> mirrored() {
        return system.allClusters().stream()
                .filter(MirrorAdmin::hasMirror)
                .map(ClusterStatus::getName)
                .toList();
    }

    private static boolean hasMirror(ClusterStatus cluster) {
        PairStatus pair = cluster.getPair();
        return !pair.getPartner().isEmpty() && !pair.getMirror() && !pair.getDetached();
    }
}
