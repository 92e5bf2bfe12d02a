package io.dbfs.cluster.node;

import io.dbfs.proto.DiskClass;
import java.util.Optional;

/**
 * How a node uses its data directory.
 *
 * @param storesChunks false if it holds only metadata
 * @param diskClass empty if it is detected from the device
 * @param directIo whether large reads and writes of chunks bypass the page cache; if empty, they do on SSDs
 */
public record DiskSettings(boolean storesChunks, Optional<DiskClass> diskClass, Optional<Boolean> directIo) {
    static final DiskSettings DEFAULTS = new DiskSettings(true, Optional.empty(), Optional.empty());
}
