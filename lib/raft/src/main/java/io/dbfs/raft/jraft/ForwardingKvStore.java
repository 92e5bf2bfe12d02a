package io.dbfs.raft.jraft;

import io.dbfs.machine.Mutation;
import io.dbfs.machine.StateView;
import io.dbfs.raft.DurableKvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Forwards all calls to another store; the base class of decorators. */
abstract class ForwardingKvStore implements DurableKvStore {
    protected final DurableKvStore store;

    protected ForwardingKvStore(DurableKvStore store) {
        this.store = store;
    }

    @Override
    public long appliedIndex() {
        return store.appliedIndex();
    }

    @Override
    public void commit(long index, List<Mutation> mutations) {
        store.commit(index, mutations);
    }

    @Override
    public StateView view(long index) {
        return store.view(index);
    }

    @Override
    public StateView live() {
        return store.live();
    }

    @Override
    public void verify() {
        store.verify();
    }

    @Override
    public void compact(long expectedBytes) {
        store.compact(expectedBytes);
    }

    @Override
    public void releaseFiles() {
        store.releaseFiles();
    }

    @Override
    public void checkpoint(Path directory) throws IOException {
        store.checkpoint(directory);
    }

    @Override
    public void restore(Path checkpoint) throws IOException {
        store.restore(checkpoint);
    }

    @Override
    public void close() {
        store.close();
    }
}
