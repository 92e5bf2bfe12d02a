package io.dbfs.cluster.contents.state;

import io.dbfs.common.ChunkId;
import io.dbfs.common.StorageClasses;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ClassBytes;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.StorageClass;
import java.util.ArrayList;
import java.util.List;

/** Maintains how many replicas each chunk needs, and the list of chunks that grow because that number was raised. */
final class ChunkTargets {
    private final ContentsState state;

    ChunkTargets(ContentsState state) {
        this.state = state;
    }

    /** Adds to the bytes of a chunk that extents of a class refer to; {@code bytes} may be negative. */
    static void addBytes(ChunkRecord.Builder record, StorageClass storage, long bytes, long liveBytes) {
        if (StorageClasses.isDefault(storage)) {
            return;
        }
        List<ClassBytes> parts = new ArrayList<>();
        long total = bytes;
        long live = storage.hasErasure() ? liveBytes : 0;
        for (ClassBytes part : record.getClassBytesList()) {
            if (part.getStorageClass().equals(storage)) {
                total += part.getBytes();
                live += part.getLiveBytes();
            } else {
                parts.add(part);
            }
        }
        if (total < 0) {
            throw new IllegalStateException("bytes of a chunk with " + storage.getReplicas() + " replicas: " + total);
        }
        if (total > 0) {
            parts.add(ClassBytes.newBuilder()
                    .setStorageClass(storage)
                    .setBytes(total)
                    .setLiveBytes(live)
                    .build());
        }
        record.clearClassBytes().addAllClassBytes(parts);
    }

    /**
     * Records a chunk's target. A chunk is owed only the replicas that it was placed with or has had since, so that raising the
     * target does not look like a failure.
     *
     * @return the number of replicas below which the chunk is under-replicated
     */
    int update(ChunkId chunk, ChunkRecord.Builder record, int copies, int wanted) {
        ContentsRecord.Builder cluster = state.cluster();
        int owed = Math.min(wanted, Math.max(copies, ReplicaCounts.owed(cluster, record)));
        record.setOwedReplicas(ReplicaCounts.encode(cluster, owed));
        setTarget(record, ReplicaCounts.encode(cluster, wanted));
        setGrowing(chunk, record, owed <= copies && copies < wanted);
        return owed;
    }

    /** Removes a chunk that is deleted from the list and the counters. */
    void release(ChunkId chunk, ChunkRecord.Builder record) {
        setTarget(record, 0);
        setGrowing(chunk, record, false);
    }

    private void setTarget(ChunkRecord.Builder record, int target) {
        if (record.getTargetReplicas() != target) {
            count(record.getTargetReplicas(), -1);
            count(target, 1);
            record.setTargetReplicas(target);
        }
    }

    private void count(int target, int change) {
        if (target == 0) {
            return;
        }
        ContentsRecord.Builder cluster = state.cluster();
        while (cluster.getChunksByTargetCount() <= target) {
            cluster.addChunksByTarget(0);
        }
        cluster.setChunksByTarget(target, cluster.getChunksByTarget(target) + change);
    }

    private void setGrowing(ChunkId chunk, ChunkRecord.Builder record, boolean growing) {
        if (record.getGrowing() == growing) {
            return;
        }
        record.setGrowing(growing);
        if (growing) {
            ContentsTables.GROWING.add(state.changes(), chunk);
        } else {
            ContentsTables.GROWING.remove(state.changes(), chunk);
        }
        state.cluster().setChunksGrowing(state.cluster().getChunksGrowing() + (growing ? 1 : -1));
    }
}
