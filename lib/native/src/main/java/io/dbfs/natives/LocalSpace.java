package io.dbfs.natives;

/**
 * The size and usage of a filesystem, as statfs(2) reports them.
 *
 * @param availableBytes what an unprivileged process can still write
 */
public record LocalSpace(long totalBytes, long usedBytes, long availableBytes, long totalInodes, long freeInodes) {
    private static final int BLOCKS = 2;
    private static final int FREE_BLOCKS = 3;
    private static final int AVAILABLE_BLOCKS = 4;
    private static final int INODES = 5;
    private static final int FREE_INODES = 6;
    private static final int BLOCK_BYTES = 9;

    /** Reads the words of a {@code struct statfs}. */
    static LocalSpace parse(long[] words) {
        long block = words[BLOCK_BYTES];
        return new LocalSpace(
                words[BLOCKS] * block,
                (words[BLOCKS] - words[FREE_BLOCKS]) * block,
                words[AVAILABLE_BLOCKS] * block,
                words[INODES],
                words[FREE_INODES]);
    }
}
