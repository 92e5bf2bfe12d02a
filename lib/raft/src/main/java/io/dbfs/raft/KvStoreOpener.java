package io.dbfs.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Opens a replica's state; may be called again after the store is closed. */
@FunctionalInterface
public interface KvStoreOpener {
    /**
     * Opens the state in a directory, which is created if it does not exist.
     *
     * @param damaged called when a later read finds damage; must not block
     * @throws DamagedStorageException if the state is damaged
     * @throws IOException if the disk fails
     */
    DurableKvStore open(Path directory, Consumer<DamagedStorageException> damaged) throws IOException;
}
