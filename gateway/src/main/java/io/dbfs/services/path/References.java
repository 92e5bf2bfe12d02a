package io.dbfs.services.path;

import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Entry;
import java.util.HashMap;
import java.util.Map;

/** The references that lookups of one request have counted; dropped by {@link #close}. Not thread-safe. */
public final class References implements AutoCloseable {
    private final FileSystem fileSystem;
    private final Map<InodeId, Long> lookups = new HashMap<>();

    public References(FileSystem fileSystem) {
        this.fileSystem = fileSystem;
    }

    /** Notes an entry that the filesystem returned. */
    public Attributes add(Entry entry) {
        lookups.merge(entry.attributes().inode(), 1L, Long::sum);
        return entry.attributes();
    }

    @Override
    public void close() {
        lookups.forEach(fileSystem::forget);
        lookups.clear();
    }
}
