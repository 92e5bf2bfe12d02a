package io.dbfs.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** One of the filesystems that a comparison measures. */
interface Side {
    /** Returns the heading of its column. */
    String name();

    /** Returns a directory whose contents belong to the benchmark. */
    Path directory();

    /** Empties the caches of its client. The caller drops those of the kernel. */
    default void evict() throws IOException {}

    /** Returns the IDs of the processes whose CPU time and memory are reported, by name. */
    default Map<String, Long> processes() {
        return Map.of();
    }

    /** A directory on the local disk, or on a mount that the benchmark did not start. */
    record Existing(String name, Path directory) implements Side {}
}
