package io.dbfs.raft;

import io.dbfs.machine.KvStore;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The on-disk state of one replica. After a crash it is the state of some index up to the last committed one, never part of a
 * commit.
 */
public interface DurableKvStore extends KvStore {

    /**
     * Reads all files of the state and verifies their checksums; does nothing if there are none. Blocks, for minutes if the state is
     * large.
     *
     * @throws IllegalStateException caused by a {@link DamagedStorageException} if a file is damaged
     */
    default void verify() {}

    /**
     * Frees the disk space of overwritten and deleted records, if the store is larger than expected. Blocks until that is done or
     * the store is closed.
     */
    default void compact(long expectedBytes) {}

    /** Deletes files that the store has replaced in the background. Call it periodically. Does nothing if the store is closed. */
    default void releaseFiles() {}

    /** Writes a durable copy of the state into a directory that must not exist. */
    void checkpoint(Path directory) throws IOException;

    /**
     * Replaces the state with a checkpoint, which is not modified. Existing views do not change. On failure, the state is
     * unchanged.
     */
    void restore(Path checkpoint) throws IOException;
}
