package io.dbfs.cluster.chunk.store;

import java.nio.file.Path;

/**
 * Settings of a {@link FileChunkStore}.
 *
 * @param root the store's directory, created if missing
 * @param reserveBytes free disk space that chunks never use
 * @param usualChunkBytes space reserved for a chunk of unknown length while it is written
 * @param openFilesMax files kept open for reading
 * @param syncThreads threads that sync chunks in the background
 * @param pendingSyncsMax chunks queued for a sync; beyond them the writer syncs its chunk itself
 * @param directIo whether large reads and writes bypass the page cache if the filesystem supports it
 */
public record ChunkStoreOptions(
        Path root,
        long reserveBytes,
        int usualChunkBytes,
        int openFilesMax,
        int syncThreads,
        int pendingSyncsMax,
        boolean directIo) {
    private static final int USUAL_CHUNK_BYTES = 8 << 20;
    private static final int OPEN_FILES_MAX = 256;
    private static final int SYNC_THREADS = 2;
    private static final int PENDING_SYNCS_MAX = 256;

    public ChunkStoreOptions {
        requirePositive("openFilesMax", openFilesMax);
        requirePositive("syncThreads", syncThreads);
        requirePositive("pendingSyncsMax", pendingSyncsMax);
        if (reserveBytes < 0) {
            throw new IllegalArgumentException("reserveBytes: " + reserveBytes + " (expected: >= 0)");
        }
    }

    /** The default settings. */
    public static ChunkStoreOptions of(Path root, long reserveBytes) {
        return new ChunkStoreOptions(
                root,
                reserveBytes,
                USUAL_CHUNK_BYTES,
                OPEN_FILES_MAX,
                SYNC_THREADS,
                PENDING_SYNCS_MAX,
                /* directIo= */ true);
    }

    /** The same settings with or without direct I/O. */
    public ChunkStoreOptions withDirectIo(boolean direct) {
        return new ChunkStoreOptions(
                root, reserveBytes, usualChunkBytes, openFilesMax, syncThreads, pendingSyncsMax, direct);
    }

    private static void requirePositive(String name, int value) {
        if (value <= 0) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: > 0)");
        }
    }
}
