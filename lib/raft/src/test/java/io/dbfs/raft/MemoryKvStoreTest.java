package io.dbfs.raft;

import java.nio.file.Path;

final class MemoryKvStoreTest extends KvStoreContract {
    @Override
    protected DurableKvStore open(Path directory) {
        return new DurableMemoryStore();
    }
}
