package io.dbfs.names.state;

import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.StateView;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.proto.RollbackStatus;
import io.dbfs.proto.TimelineCommand;
import java.util.List;
import java.util.Optional;

/**
 * Reads the {@link Timeline} of the namespace. Its counter is the position of commands, from which the IDs of sessions and journals and the
 * epochs of snapshots are derived.
 *
 * @param state a {@link StateView} or a {@link Transaction}
 */
public record NamesTimeline(StateReader state) {
    public RollbackStatus rollback() {
        return new Timeline(state).rollback();
    }

    /** Returns the position of the last command. */
    public long position() {
        return index() + new NamesReader(state).namespace().getPositionOffset();
    }

    /** Returns the lowest position above all positions and epochs that were issued. */
    public long next() {
        return Math.max(position(), lastDecidedEpoch()) + 1;
    }

    /** Returns the highest epoch that was issued or given up. A restore adds a gap to the index, and gives up the epochs below it. */
    public long lastDecidedEpoch() {
        return Math.max(
                new SnapshotCatalog(state).settings().getLastEpoch(), index() - index() % StateMachine.RESTORE_GAP);
    }

    /** Returns the first of these reports that reveals a lost state which is not recorded yet. */
    public Optional<TimelineCommand> newEvidence(List<TimelineCommand> witnessed) {
        Timeline timeline = new Timeline(state);
        long next = next();
        long decided = lastDecidedEpoch();
        return witnessed.stream()
                .filter(seen -> seen.getId() < Timeline.SKIP_LIMIT)
                .filter(seen ->
                        timeline.isNewEvidence(seen.getId(), next) || (seen.getEpoch() && seen.getId() > decided))
                .findFirst();
    }

    private long index() {
        return state instanceof Transaction changes ? changes.at().index() : ((StateView) state).index();
    }
}
