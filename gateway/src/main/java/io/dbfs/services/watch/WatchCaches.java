package io.dbfs.services.watch;

/**
 * The limits of the caches of all watches on a gateway, which together use about a quarter of the heap.
 *
 * @param directories the names and permissions in {@link WatchedTree}
 * @param formerNames the files in {@link LaterNameChanges}
 * @param earlyWrites the writes in {@link FileChanges} that wait for the name of their file
 */
record WatchCaches(SharedLimit directories, SharedLimit formerNames, SharedLimit earlyWrites) {
    private static final int DIRECTORIES_MAX = 50_000;
    private static final int DIRECTORY_BYTES = 300;
    private static final int FILES_MAX = 20_000;
    private static final int FILE_BYTES = 600;

    /** Several times as many files as the journal of a mount has. */
    private static final int EARLY_WRITES_MAX = 16_384;

    private static final int EARLY_WRITE_BYTES = 250;

    static WatchCaches forHeap(long heapBytes) {
        return new WatchCaches(
                new SharedLimit(heapBytes / 16 / DIRECTORY_BYTES, DIRECTORIES_MAX),
                new SharedLimit(heapBytes / 16 / FILE_BYTES, FILES_MAX),
                new SharedLimit(heapBytes / 8 / EARLY_WRITE_BYTES, EARLY_WRITES_MAX));
    }
}
