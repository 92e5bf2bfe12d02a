package io.dbfs.cluster.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Provides the further disks of a storage process. Thread-safe. */
@FunctionalInterface
public interface DiskSource {
    /** Returns the disks that the process should serve now. It is called once per second. */
    List<DiskConfig> disks();

    /** Makes the files of a disk accessible, which takes long if they must be encrypted first. */
    default Unlocked unlock(DiskConfig disk, BooleanSupplier cancelled) throws IOException {
        return new Unlocked(disk.path(), () -> false, () -> {});
    }

    /**
     * An accessible disk.
     *
     * @param needsRestart whether the disk should be closed and unlocked again
     */
    record Unlocked(Path directory, BooleanSupplier needsRestart, Closeable lock) implements Closeable {
        @Override
        public void close() throws IOException {
            lock.close();
        }
    }
}
