package io.dbfs.client.inode;

import io.dbfs.common.InodeId;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The regular files open on this mount. Thread-safe. */
public final class OpenFiles {
    private final ConcurrentMap<InodeId, OpenFile> files = new ConcurrentHashMap<>();

    /** Adds a handle to the open file. The first one creates it with {@code opened}, which must not block. */
    OpenFile acquire(InodeId inode, Supplier<OpenFile> opened) {
        OpenFile result = files.compute(inode, (key, open) -> {
            OpenFile file = open == null ? opened.get() : open;
            file.addHandle();
            return file;
        });
        if (result == null) {
            throw new IllegalStateException("open file vanished: " + inode);
        }
        return result;
    }

    /** Removes a handle. Returns whether it was the last one and the file is closed now. */
    public boolean release(OpenFile file) {
        return files.computeIfPresent(file.inode(), (key, open) -> open.removeHandle() ? null : open) == null;
    }

    public void forEach(Consumer<OpenFile> visitor) {
        files.values().forEach(visitor);
    }

    @Nullable
    public OpenFile get(InodeId inode) {
        return files.get(inode);
    }
}
