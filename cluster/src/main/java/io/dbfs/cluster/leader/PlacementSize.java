package io.dbfs.cluster.leader;

import io.dbfs.cluster.member.Candidate;
import java.util.Comparator;
import java.util.List;

/**
 * Length of new chunks and number of placements for one request. Chunks have the configured size while there is plenty of space
 * and become shorter as nodes fill up, so that less than one percent of a node's space stays unusable.
 *
 * @param chunkBytes recommended length of new chunks
 * @param placedBytes largest chunk allowed in each of these placements
 * @param countMax maximum number of placements
 */
record PlacementSize(int chunkBytes, int placedBytes, int countMax) {
    /** Smallest recommended chunk. */
    static final int CHUNK_BYTES_MIN = 256 << 10;
    /** At least this many chunks of the recommended length fit on the limiting node. */
    private static final int CHUNKS_THAT_FIT = 32;
    /** One request gets at most one part in this many of the space, because others write as well. */
    private static final int REQUEST_SHARE = 2;

    private static final int BLOCK_BYTES = 64 << 10;

    /**
     * Computes the size from the nodes' free space.
     *
     * @param copies replicas of each chunk; the node with the least space among the {@code copies} emptiest is the limit
     * @param chunkBytesMax the cluster's largest chunk
     * @param wantedBytes length of the longest chunk to be written; 0: unknown. It may exceed the recommended length if the
     *     writer buffered it when there was more space; it then gets a single placement
     */
    static PlacementSize of(List<Candidate> candidates, int copies, int chunkBytesMax, int wantedBytes) {
        long room = candidates.stream()
                .map(Candidate::freeBytes)
                .sorted(Comparator.reverseOrder())
                .skip(copies - 1L)
                .findFirst()
                .orElse(0L);
        long share = Long.highestOneBit(Math.max(1, room / CHUNKS_THAT_FIT));
        long best = Math.min(chunkBytesMax, Math.max(CHUNK_BYTES_MIN, share));
        long wanted = (Math.min(wantedBytes, chunkBytesMax) + BLOCK_BYTES - 1L) / BLOCK_BYTES * BLOCK_BYTES;
        if (wanted > best) {
            return new PlacementSize((int) best, (int) wanted, 1);
        }
        long count = Math.max(1, Math.min(Integer.MAX_VALUE, room / REQUEST_SHARE / best));
        return new PlacementSize((int) best, (int) best, (int) count);
    }
}
