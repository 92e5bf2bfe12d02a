package io.dbfs.admin.check;

import java.util.List;

/**
 * What waits for garbage collection. The JSON format: fields may be added, but not changed or removed.
 *
 * @param heldFiles deleted files that are still open
 * @param waitingFiles deleted files whose contents clusters still have to drop
 */
public record GarbageReport(long heldFiles, List<Holder> holders, long waitingFiles, List<Cluster> clusters) {
    /** A mount and the number of deleted files that it may have open. At most 1000 are counted. */
    public record Holder(String host, String mountPoint, int files) {}

    /**
     * The garbage in one cluster.
     *
     * @param files dropped files whose extents are being released; at most 10000 are counted
     * @param copies copies of chunks that nodes are to delete; at most 10000 are counted
     * @param unreferencedBytes on the disks of all nodes, beside what files refer to
     * @param searching whether nodes now compare their chunks with the records
     */
    public record Cluster(
            String name, int files, int copies, long unreferencedBytes, long snapshotBytes, boolean searching) {}
}
