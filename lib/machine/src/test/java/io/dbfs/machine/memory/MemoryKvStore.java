package io.dbfs.machine.memory;

import io.dbfs.machine.KvStore;
import io.dbfs.machine.Mutation;
import io.dbfs.machine.StateView;
import io.dbfs.machine.VersionExpiredException;
import java.util.List;

/** An in-memory state. */
public final class MemoryKvStore implements KvStore {
    private volatile MemoryState state = new MemoryState();
    private volatile boolean closed;

    @Override
    public long appliedIndex() {
        return state().appliedIndex();
    }

    @Override
    public void commit(long index, List<Mutation> mutations) {
        state().commit(index, mutations);
    }

    @Override
    public StateView view(long index) {
        return VersionExpiredException.require(new MemoryView(this, state()), index);
    }

    @Override
    public StateView live() {
        requireOpen();
        return new LiveMemoryView(this);
    }

    /**
     * Replaces the whole state. Existing views do not change.
     *
     * @param index 0 for an empty store
     */
    public void replace(long index, List<Mutation> puts) {
        requireOpen();
        MemoryState replacement = new MemoryState();
        if (index > 0) {
            replacement.commit(index, puts);
        }
        state = replacement;
    }

    @Override
    public void close() {
        closed = true;
    }

    MemoryState state() {
        requireOpen();
        return state;
    }

    void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the store is closed");
        }
    }
}
