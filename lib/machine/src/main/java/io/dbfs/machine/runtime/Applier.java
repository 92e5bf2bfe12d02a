package io.dbfs.machine.runtime;

import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.changes.ChangeLog;
import java.util.List;

/**
 * Applies log entries to a store, each in one commit with the machine's changes, the outcomes, the log time and the index. Used by
 * one thread.
 */
public final class Applier {
    private final StateMachine machine;
    private final KvStore store;
    private final StateView view;
    /** Written by the applying thread. */
    private volatile int featureLevel;

    /** Continues from the store's applied index. */
    public Applier(StateMachine machine, KvStore store) {
        this.machine = machine;
        this.store = store;
        this.view = store.live();
        this.featureLevel = LogState.of(view).level();
    }

    /** Reloads the log state after the contents of the store were replaced. */
    public void restored() {
        featureLevel = LogState.of(view).level();
    }

    /** The group's feature level as of the last applied entry. Thread-safe. */
    public int featureLevel() {
        return featureLevel;
    }

    /** The index of the last applied entry; entries up to it must not be applied again. */
    public long appliedIndex() {
        return store.appliedIndex();
    }

    /**
     * Applies the entry at an index above {@link #appliedIndex}. An exception means a bug or a disk error: the replica must halt.
     */
    public <R> R apply(long index, LogEntry<R> entry) {
        LogState before = LogState.of(view);
        ApplyContext at = before.next(index, entry.timeNanos());
        Transaction changes = new Transaction(view, at);
        CommandProcessor processor = new CommandProcessor(machine, before);
        R result = entry.apply(changes, processor);
        if (!processor.hasDecided()) {
            store.commit(index, List.of());
            return result;
        }
        int level = entry instanceof LevelEntry raised ? raised.level() : before.level();
        new LogState(at.timeNanos(), at.elapsedNanos(), level, appendToChangeLog(changes, before, level))
                .store(changes);
        store.commit(index, changes.mutations());
        featureLevel = level;
        return result;
    }

    private static long appendToChangeLog(Transaction changes, LogState before, int level) {
        if (level == FeatureLevel.FIRST) {
            return 0;
        }
        long previousNanos = before.level() == FeatureLevel.FIRST ? 0 : before.elapsedNanos();
        return ChangeLog.append(changes, previousNanos, before.changeBytes());
    }
}
