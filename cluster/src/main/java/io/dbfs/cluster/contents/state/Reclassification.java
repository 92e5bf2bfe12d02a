package io.dbfs.cluster.contents.state;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.common.StorageClasses;
import io.dbfs.proto.ChunkReview;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.Reclassify;
import io.dbfs.proto.SetFileClassesRequest;
import io.dbfs.proto.SetReplicasRequest;
import io.dbfs.proto.StorageClass;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Changes the number of replicas of a cluster or of files. A change is only recorded at first, and {@link #advance} applies it to
 * the chunks in bounded steps. The progress is part of the state, so a new leader continues it.
 */
public final class Reclassification {
    /** The number of files, extents or chunks that one command visits. */
    static final int VISITED_MAX = 1000;
    /** The minimum that a cluster which was formed with a single replica takes when it gets more. */
    private static final int USUAL_MIN_REPLICAS = 2;

    private Reclassification() {}

    /** Changes the cluster's default. */
    public static void setReplicas(ContentsState state, SetReplicasRequest command) {
        int replicas = command.getReplicas();
        requireSupported(state, replicas);
        if (replicas == 0) {
            throw new FsException(Errno.EINVAL, "replicas: 0 (expected: at least 1)");
        }
        ContentsRecord.Builder cluster = state.cluster();
        if (replicas == cluster.getReplicas()) {
            return;
        }
        if (cluster.getFormedReplicas() == 0) {
            cluster.setFormedReplicas(cluster.getReplicas());
            if (cluster.getReplicas() == 1) {
                cluster.setMinReplicas(USUAL_MIN_REPLICAS);
            }
        }
        if (cluster.getReplicas() < Math.min(replicas, cluster.getMinReplicas())) {
            // Mounts still hold placements with fewer nodes than writes need from now on.
            cluster.setPlacedEarlierBelow(cluster.getNextChunkId());
        }
        cluster.setReplicas(replicas).setReview(ChunkReview.getDefaultInstance());
    }

    /** Changes the class of files. */
    public static void setClasses(ContentsState state, SetFileClassesRequest command) {
        requireSupported(state, command.getStorageClass().getReplicas());
        if (command.getInodesCount() > VISITED_MAX) {
            throw new FsException(
                    Errno.EINVAL, "inodes: " + command.getInodesCount() + " (expected: at most " + VISITED_MAX + ")");
        }
        for (long inode : command.getInodesList()) {
            state.file(InodeId.of(inode)).map(FileRecord::toBuilder).ifPresent(file -> {
                StorageClass before = file.getAttributes().getStorageClass();
                StorageClass after = StorageClasses.change(before, command.getStorageClass(), command.getParts());
                if (!after.equals(before)) {
                    setClass(state, file, after);
                    state.putFile(file.build());
                }
            });
        }
    }

    private static void requireSupported(ContentsState state, int replicas) {
        if (!state.knowsClasses()) {
            throw new FsException(Errno.EOPNOTSUPP, "storage classes require feature level 2");
        }
        ReplicaLimits.requireValid(replicas);
    }

    /** Sets the class in a file's record, which the caller stores, and queues the file if it has extents in chunks. */
    public static void setClass(ContentsState state, FileRecord.Builder file, StorageClass storage) {
        boolean differs = !file.getAttributes().getStorageClass().equals(storage);
        file.getAttributesBuilder().setStorageClass(storage);
        if (differs && file.getExtents() > file.getInlineExtents()) {
            InodeId inode = new InodeId(file.getAttributes().getInode());
            if (!ContentsTables.RECLASSIFYING.contains(state.changes(), inode)) {
                countFiles(state, 1);
            }
            ContentsTables.RECLASSIFYING.put(state.changes(), inode, 0L);
        }
    }

    /** Whether {@link #advance} has work left. */
    public static boolean isPending(ContentsRecord cluster) {
        return cluster.hasReview() || cluster.getFilesReclassifying() > 0;
    }

    /** Visits the next extents of queued files and the next chunks. */
    public static void advance(ContentsState state, Reclassify command) {
        state.chunks().setShortOfSpace(command.getShortOfSpaceList());
        advanceFiles(state);
        if (state.cluster().hasReview()) {
            advanceChunks(state);
        }
    }

    private static void advanceFiles(ContentsState state) {
        Map<InodeId, Long> queued = new LinkedHashMap<>();
        ContentsTables.RECLASSIFYING.scan(state.changes(), (inode, position) -> {
            queued.put(inode, position);
            return queued.size() < VISITED_MAX;
        });
        int left = VISITED_MAX;
        for (Map.Entry<InodeId, Long> entry : queued.entrySet()) {
            InodeId inode = entry.getKey();
            int limit = left;
            List<ExtentRecord> visited = state.file(inode)
                    .map(file -> new ExtentMap(state, file.toBuilder()).reclassify(entry.getValue(), limit))
                    .orElse(List.of());
            if (visited.size() == limit) {
                ContentsTables.RECLASSIFYING.put(
                        state.changes(),
                        inode,
                        ExtentMap.end(visited.get(limit - 1).getExtent()));
                return;
            }
            ContentsTables.RECLASSIFYING.delete(state.changes(), inode);
            countFiles(state, -1);
            left -= visited.size();
        }
    }

    private static void countFiles(ContentsState state, int change) {
        state.cluster().setFilesReclassifying(state.cluster().getFilesReclassifying() + change);
    }

    private static void advanceChunks(ContentsState state) {
        ContentsRecord.Builder cluster = state.cluster();
        ChunkReview.Builder review = cluster.getReviewBuilder();
        long end = review.getVisited() + VISITED_MAX;
        List<ChunkId> outdated = new ArrayList<>();
        ContentsTables.CHUNKS.scan(state.changes(), new ChunkId(review.getAfter() + 1), 0, (chunk, record) -> {
            if (ReplicaCounts.wanted(cluster, record) != ReplicaCounts.target(cluster, record)) {
                outdated.add(chunk);
            }
            review.setAfter(chunk.value()).setVisited(review.getVisited() + 1);
            return review.getVisited() < end;
        });
        for (ChunkId chunk : outdated) {
            // The ledger evaluates every record that it has loaded.
            var _ = state.chunks().find(chunk);
        }
        if (review.getVisited() < end) {
            cluster.clearReview();
        }
    }
}
