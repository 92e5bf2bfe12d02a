package io.dbfs.cluster.contents.state;

import io.dbfs.proto.ChunkRecordOrBuilder;
import io.dbfs.proto.ClassBytes;
import io.dbfs.proto.ContentsRecordOrBuilder;
import io.dbfs.proto.StorageClass;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Derives numbers of replicas from a cluster's settings and from storage classes. */
public final class ReplicaCounts {
    private ReplicaCounts() {}

    /** Returns the number of replicas that a class needs in this cluster. */
    public static int of(ContentsRecordOrBuilder cluster, StorageClass storage) {
        return storage.getReplicas() == 0 ? cluster.getReplicas() : storage.getReplicas();
    }

    /** Returns the number of replicas that a write must reach, which is never more than its class needs. */
    public static int minimum(ContentsRecordOrBuilder cluster, StorageClass storage) {
        return Math.min(cluster.getMinReplicas(), of(cluster, storage));
    }

    /** Returns the highest number of replicas that the files and snapshots which refer to a chunk need. */
    static int wanted(ContentsRecordOrBuilder cluster, ChunkRecordOrBuilder chunk) {
        long unclassified = chunk.getLiveBytes() + chunk.getPastBytes();
        int wanted = 0;
        for (ClassBytes part : chunk.getClassBytesList()) {
            unclassified -= part.getBytes();
            wanted = Math.max(wanted, of(cluster, part.getStorageClass()));
        }
        return unclassified > 0 || wanted == 0 ? Math.max(wanted, cluster.getReplicas()) : wanted;
    }

    /** Returns the number of replicas that a chunk needed when it was last evaluated. */
    public static int target(ContentsRecordOrBuilder cluster, ChunkRecordOrBuilder chunk) {
        return decode(cluster, chunk.getTargetReplicas());
    }

    /** Returns the number of replicas below which a chunk is under-replicated. A growing chunk has exactly this number. */
    public static int owed(ContentsRecordOrBuilder cluster, ChunkRecordOrBuilder chunk) {
        return decode(cluster, chunk.getOwedReplicas());
    }

    /** Returns the number of chunks for each target that occurs. */
    public static NavigableMap<Integer, Long> chunksByTarget(ContentsRecordOrBuilder cluster) {
        NavigableMap<Integer, Long> chunks = new TreeMap<>();
        long others = cluster.getChunks();
        for (int target = 1; target < cluster.getChunksByTargetCount(); target++) {
            chunks.put(target, cluster.getChunksByTarget(target));
            others -= cluster.getChunksByTarget(target);
        }
        chunks.merge(formed(cluster), others, Long::sum);
        chunks.values().removeIf(count -> count == 0);
        return chunks;
    }

    /** Returns the highest number of replicas among the cluster's default and its chunks. */
    public static int most(ContentsRecordOrBuilder cluster) {
        return chunksByTarget(cluster).keySet().stream().reduce(cluster.getReplicas(), Math::max);
    }

    /** Returns the lowest number of replicas among the cluster's default and its chunks. */
    public static int fewest(ContentsRecordOrBuilder cluster) {
        return chunksByTarget(cluster).keySet().stream().reduce(cluster.getReplicas(), Math::min);
    }

    /** Chunk records store the cluster's initial number as 0, so that those of earlier releases need no conversion. */
    static int encode(ContentsRecordOrBuilder cluster, int replicas) {
        return replicas == formed(cluster) ? 0 : replicas;
    }

    private static int decode(ContentsRecordOrBuilder cluster, int stored) {
        return stored == 0 ? formed(cluster) : stored;
    }

    private static int formed(ContentsRecordOrBuilder cluster) {
        return cluster.getFormedReplicas() == 0 ? cluster.getReplicas() : cluster.getFormedReplicas();
    }
}
