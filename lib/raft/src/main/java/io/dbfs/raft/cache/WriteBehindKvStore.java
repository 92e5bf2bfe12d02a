package io.dbfs.raft.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.machine.Mutation;
import io.dbfs.machine.StateView;
import io.dbfs.raft.DurableKvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A store that writes the last commit with a delay. Its entry is already in the log of a majority, so proposals complete before
 * the state-store write; readers flush the pending commit first, on their own thread, which avoids deadlocks.
 */
public final class WriteBehindKvStore extends ForwardingKvStore {
    /** The pending commit; its index is above that of the store. Written under the lock. */
    private volatile @Nullable Commit staged;

    private record Commit(long index, List<Mutation> mutations) {}

    /** Takes ownership of a store. */
    public WriteBehindKvStore(DurableKvStore store) {
        super(store);
    }

    @Override
    public long appliedIndex() {
        Commit last = staged;
        return last == null ? store.appliedIndex() : last.index();
    }

    /** {@link #flush} must be called before the next use of {@link #live}. */
    @Override
    public synchronized void commit(long index, List<Mutation> mutations) {
        long applied = appliedIndex();
        if (index <= applied) {
            throw new IllegalArgumentException("index: " + index + " (expected: > " + applied + ")");
        }
        write();
        staged = new Commit(index, mutations);
    }

    @Override
    public void flush() {
        if (staged != null) {
            writeStaged();
        }
    }

    private synchronized void writeStaged() {
        write();
    }

    @GuardedBy("this")
    private void write() {
        Commit last = staged;
        if (last != null) {
            store.commit(last.index(), last.mutations());
            staged = null;
        }
    }

    @Override
    public StateView view(long index) {
        flush();
        return store.view(index);
    }

    @Override
    public void checkpoint(Path directory) throws IOException {
        flush();
        store.checkpoint(directory);
    }

    @Override
    public void restore(Path checkpoint) throws IOException {
        flush();
        store.restore(checkpoint);
    }
}
