package io.dbfs.cli.cluster;

import io.dbfs.cli.system.SystemAccess;
import io.dbfs.proto.ChangeMirrorRequest;
import io.dbfs.proto.MirrorChange;
import io.dbfs.proto.RegistryGrpc;

/** Asks the supernode to change a mirror. */
record MirrorCalls(SystemAccess system) {
    void mirror(String cluster, String mirror, boolean sync) {
        boolean unused = change(ChangeMirrorRequest.newBuilder()
                .setChange(MirrorChange.MIRROR)
                .setCluster(cluster)
                .setMirror(mirror)
                .setSync(sync));
    }

    void unmirror(String cluster) {
        boolean unused = change(ChangeMirrorRequest.newBuilder()
                .setChange(MirrorChange.UNMIRROR)
                .setCluster(cluster));
    }

    /** One step of a fail-over; returns whether the mirror serves. */
    boolean fail(String cluster, boolean force) {
        return change(ChangeMirrorRequest.newBuilder()
                .setChange(MirrorChange.FAIL)
                .setCluster(cluster)
                .setForce(force));
    }

    /** One step of a return to a cluster that had failed; returns whether it serves. */
    boolean recover(String cluster) {
        return change(
                ChangeMirrorRequest.newBuilder().setChange(MirrorChange.RECOVER).setCluster(cluster));
    }

    private boolean change(ChangeMirrorRequest.Builder request) {
        return system.supernode(calls -> calls.call(RegistryGrpc.getChangeMirrorMethod(), request.build()))
                .getDone();
    }
}
