package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ChunkIdRange;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.changes.ChangeLog;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.TimelineCommand;
import java.util.concurrent.TimeUnit;

/** Changes the {@link Timeline} of a cluster, whose counter is the next chunk ID. */
final class ChunkTimelineCommands {
    /** A file is created before its first commit, which a promoted node may have missed. */
    private static final long FIRST_COMMIT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private ChunkTimelineCommands() {}

    /** Follows {@link ClusterRecordCommands#restored}. */
    static void restored(ContentsState state) {
        if (state.changes().at().level() >= FeatureLevel.RELEASE_0_4) {
            long next = state.cluster().getNextChunkId();
            Timeline timeline = new Timeline(state.changes());
            timeline.restored(state.changes(), next - StateMachine.RESTORE_GAP, next);
            timeline.setAuditing(true);
            timeline.store(state.changes());
        }
    }

    static void apply(ContentsState state, TimelineCommand command) {
        Transaction changes = state.changes();
        ContentsRecord.Builder cluster = state.cluster();
        Timeline timeline = new Timeline(changes);
        switch (command.getKind()) {
            case BEGIN_TERM -> {
                timeline.backupNanos().ifPresent(backup -> timeline.loseSince(backup, changes.at()));
                cluster.setNextChunkId(timeline.beginTerm(
                        changes, ChunkIdRange.first(cluster.getChunkRange()), cluster.getNextChunkId()));
            }
            case WITNESS -> {
                if (timeline.isNewEvidence(command.getId(), cluster.getNextChunkId())) {
                    cluster.setNextChunkId(timeline.witness(changes, command.getId(), cluster.getNextChunkId()));
                    timeline.setAuditing(true);
                }
            }
            case PROMOTED -> {
                cluster.setRestored(true);
                timeline.loseSince(timeline.previousTermNanos() - FIRST_COMMIT_NANOS, changes.at());
                timeline.setAuditing(true);
                ChangeLog.invalidatePositions(changes);
            }
            case AUDITED -> timeline.setAuditing(false);
            case ACCEPT -> timeline.accept();
            default -> throw new IllegalStateException("command of a newer version");
        }
        timeline.store(changes);
    }
}
