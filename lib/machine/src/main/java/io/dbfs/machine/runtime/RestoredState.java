package io.dbfs.machine.runtime;

import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.changes.ChangeLog;

/** Turns the records of a backup into a state from which a group can continue. */
public final class RestoredState {
    private RestoredState() {}

    /**
     * Completes a store that has all records of a backup. The result is deterministic, so each replica gets the same
     * state.
     *
     * @param index the index of the last command before the backup
     * @param logId the new ID of the group's change log, which invalidates earlier positions
     * @return the new index of the state. It exceeds every index that the group has used, so numbers derived from it
     *     are unique
     */
    public static long complete(StateMachine machine, KvStore store, long index, long logId) {
        StateView view = store.live();
        LogState last = LogState.of(view);
        long restoredIndex = index + StateMachine.RESTORE_GAP;
        Transaction changes = new Transaction(
                view, new ApplyContext(restoredIndex, 0, last.timeNanos(), last.elapsedNanos(), last.level()));
        if (last.level() > FeatureLevel.FIRST) {
            ChangeLog.restart(changes, logId, last.changeBytes());
        }
        machine.restored(changes);
        store.commit(restoredIndex, changes.mutations());
        return restoredIndex;
    }
}
