package io.dbfs.machine.runtime;

import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.changes.ChangeLog;

/** Makes the records of a backup a state with which a group can go on. */
public final class RestoredState {
    private RestoredState() {}

    /**
     * Completes a store that has all records of a backup. A function of its arguments: each replica of the group gets the same state.
     *
     * @param index of the last command before the backup
     * @param logId of the group's change log from now on, whose earlier positions are not valid any more
     * @return the index that the state has now. It is above all that the group had, so that numbers made from it are new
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
