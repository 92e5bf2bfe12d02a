package io.dbfs.admin.placement;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.proto.ChangeMirrorRequest;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.MirrorChange;
import io.dbfs.proto.PairStatus;
import io.dbfs.proto.RegistryGrpc;
import java.util.List;

/** Asks the supernode to change a mirror. */
public record MirrorAdmin(SystemAccess system) {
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

    /** One step of a fail-over; returns whether the mirror serves. */
    public boolean fail(String cluster, boolean force) {
        return change(ChangeMirrorRequest.newBuilder()
                .setChange(MirrorChange.FAIL)
                .setCluster(cluster)
                .setForce(force));
    }

    /** One step of a return to a cluster that had failed; returns whether it serves. */
    public boolean recover(String cluster) {
        return change(
                ChangeMirrorRequest.newBuilder().setChange(MirrorChange.RECOVER).setCluster(cluster));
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
