package io.dbfs.raft;

import io.dbfs.machine.Mutation;
import io.dbfs.machine.StateView;
import io.dbfs.machine.memory.MemoryKvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** An in-memory fake of a durable store: only its checkpoints are files. */
public final class DurableMemoryStore implements DurableKvStore {
    private final MemoryKvStore state = new MemoryKvStore();

    @Override
    public long appliedIndex() {
        return state.appliedIndex();
    }

    @Override
    public void commit(long index, List<Mutation> mutations) {
        state.commit(index, mutations);
    }

    @Override
    public StateView view(long index) {
        return state.view(index);
    }

    @Override
    public StateView live() {
        return state.live();
    }

    @Override
    public void checkpoint(Path directory) throws IOException {
        try (StateView view = view(NEWEST)) {
            MemoryCheckpoint.write(view, directory);
        }
    }

    @Override
    public void restore(Path checkpoint) throws IOException {
        MemoryCheckpoint.read(checkpoint, state);
    }

    @Override
    public void close() {
        state.close();
    }
}
