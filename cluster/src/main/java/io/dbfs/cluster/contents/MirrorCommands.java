package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ChunkIdRange;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.LockTables;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.MirrorRecord;
import io.dbfs.proto.SetDuty;
import io.dbfs.proto.SetMirrorPosition;

/** Commands on the cluster's role in a mirror pair. */
final class MirrorCommands {
    private MirrorCommands() {}

    static void setDuty(ContentsState state, SetDuty command) {
        ClusterDuty duty = command.getDuty();
        if (Long.compareUnsigned(duty.getEpoch(), state.cluster().getDuty().getEpoch()) < 0) {
            return;
        }
        if (state.cluster().getDuty().getServes() && !duty.getServes()) {
            // Mounts have lost their leases, and get new ones from the other cluster.
            LockTables.clear(state.changes());
        }
        if (command.getStampsWrites() && duty.getEpoch() > 1) {
            state.cluster().setStampEpoch(duty.getEpoch());
        }
        if (duty.getAlone()) {
            state.cluster().clearDuty();
        } else {
            state.cluster().setDuty(duty);
        }
        if (duty.getChunkRange() != 0 && state.cluster().getChunkRange() == 0) {
            state.cluster()
                    .setChunkRange(duty.getChunkRange())
                    .setNextChunkId(ChunkIdRange.first(duty.getChunkRange()));
        }
    }

    static void setPosition(ContentsState state, SetMirrorPosition command) {
        MirrorFile.requireCopying(state, command.getEpoch());
        ContentsTables.MIRROR.put(
                state.changes(),
                MirrorRecord.newBuilder()
                        .setEpoch(command.getEpoch())
                        .setPosition(command.getPosition())
                        .setComplete(command.getComplete())
                        .build());
    }

    /** A restored mirror lacks changes that it has confirmed, so it must not count as complete. */
    static void restored(ContentsState state) {
        ContentsTables.MIRROR
                .get(state.changes())
                .filter(MirrorRecord::getComplete)
                .ifPresent(record -> ContentsTables.MIRROR.put(
                        state.changes(), record.toBuilder().clearComplete().build()));
    }
}
