package io.dbfs.names;

import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTimeline;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.names.state.SnapshotCatalog;
import io.dbfs.proto.TimelineCommand;
import java.util.List;

/** Changes the {@link NamesTimeline}. */
final class TimelineCommands {
    private TimelineCommands() {}

    static void restored(Transaction state) {
        if (state.at().level() >= FeatureLevel.RELEASE_0_4) {
            long next = new NamesTimeline(state).next();
            Timeline timeline = new Timeline(state);
            timeline.restored(state, next - StateMachine.RESTORE_GAP, next);
            timeline.store(state);
        }
    }

    static void apply(Transaction state, TimelineCommand command) {
        Timeline timeline = new Timeline(state);
        switch (command.getKind()) {
            case BEGIN_TERM -> {
                boolean restored = timeline.backupNanos().isPresent();
                NamesTimeline names = new NamesTimeline(state);
                // The skipped range includes the position that this command would have had.
                long next = Math.max(names.position(), names.lastDecidedEpoch() + 1);
                moveTo(state, timeline.beginTerm(state, 0, next));
                if (restored) {
                    skipLostIds(state);
                }
            }
            case WITNESS -> witness(state, timeline, command);
            case ACCEPT -> timeline.accept();
            default -> throw new IllegalStateException("command of a newer version");
        }
        timeline.store(state);
    }

    private static void witness(Transaction state, Timeline timeline, TimelineCommand seen) {
        NamesTimeline names = new NamesTimeline(state);
        if (names.newEvidence(List.of(seen)).isEmpty()) {
            return;
        }
        if (timeline.isNewEvidence(seen.getId(), names.next())) {
            moveTo(state, timeline.witness(state, seen.getId(), names.next()));
            // A file of any age may have been deleted in the lost state.
            timeline.loseSince(0, state.at());
        } else {
            timeline.suspect(state);
        }
        skipLostIds(state);
    }

    private static void moveTo(Transaction state, long position) {
        NamesTransaction transaction = new NamesTransaction(state, 0);
        transaction.namespace().setPositionOffset(position - state.at().index());
        transaction.flush();
    }

    /** Skips the epochs and the serial numbers of certificates that a lost state may have issued. */
    private static void skipLostIds(Transaction state) {
        long position = new NamesTimeline(state).next() - 1;
        NamesTables.SNAPSHOT_SETTINGS.put(
                state,
                new SnapshotCatalog(state)
                        .settings().toBuilder().setLastEpoch(position).build());
        SecurityTables.SECURITY
                .get(state)
                .ifPresent(security -> SecurityTables.SECURITY.put(
                        state,
                        security.toBuilder()
                                .setLastSerial(Math.max(position, security.getLastSerial()))
                                .build()));
    }
}
