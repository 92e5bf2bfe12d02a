package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.common.config.BackgroundTimer;
import io.dbfs.machine.StateMachine;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.FormCluster;
import io.dbfs.proto.InternalOutcome;
import io.dbfs.proto.ReserveChunkIds;
import io.dbfs.proto.SetSpread;
import io.dbfs.proto.VoidChunks;

/** Commands on the cluster's own record: formation, reserved chunk ids, number of hosts, the low watermark. */
final class ClusterRecordCommands {
    private static final long UNKNOWN_KEPT_NANOS =
            BackgroundTimer.UNKNOWN_CHUNK.duration().toNanos();

    private ClusterRecordCommands() {}

    static void form(ContentsState state, FormCluster command) {
        ContentsRecord.Builder cluster = state.cluster();
        if (cluster.getClusterUuid().isEmpty()) {
            cluster.setClusterUuid(command.getClusterUuid())
                    .setReplicas(command.getReplicas())
                    .setMinReplicas(command.getMinReplicas())
                    .setNextChunkId(1)
                    .setNextNodeId(1);
        }
    }

    static InternalOutcome reserve(ContentsState state, ReserveChunkIds command) {
        long first = state.cluster().getNextChunkId();
        state.cluster().setNextChunkId(first + Integer.toUnsignedLong(command.getCount()));
        return InternalOutcome.newBuilder().setFirstChunkId(first).build();
    }

    static void setSpread(ContentsState state, SetSpread command) {
        state.cluster().setSpreadHosts(Math.max(1, command.getHosts())).setSpreadZones(command.getZones());
    }

    static void restored(ContentsState state) {
        ContentsRecord.Builder cluster = state.cluster();
        cluster.setNextChunkId(cluster.getNextChunkId() + StateMachine.RESTORE_GAP)
                .setRestored(true);
    }

    /** @param now the log's elapsed time */
    static void voidBelow(ContentsState state, VoidChunks command, long now) {
        if (state.cluster().getRestored()) {
            state.cluster().setRestored(false).setVoidAfterNanos(now + UNKNOWN_KEPT_NANOS);
        }
        if (now < state.cluster().getVoidAfterNanos()) {
            return;
        }
        if (Long.compareUnsigned(command.getBelow(), state.cluster().getVoidBelow()) > 0) {
            state.cluster().setVoidBelow(command.getBelow());
        }
    }
}
