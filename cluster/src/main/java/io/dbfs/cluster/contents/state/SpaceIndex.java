package io.dbfs.cluster.contents.state;

import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.FileRecord;
import java.util.ArrayList;
import java.util.List;

/** Adds the files and chunks that were stored below feature level 2 to the lists of what to pack and compact. */
public final class SpaceIndex {
    /** Records of each kind that one command visits. */
    private static final int VISITED_MAX = 2000;

    private SpaceIndex() {}

    /** An empty cluster has nothing to index. */
    public static void skipIfEmpty(ContentsState state) {
        if (state.indexesSpace()
                && state.cluster().getFiles() == 0
                && state.cluster().getChunks() == 0) {
            state.cluster().setSpaceIndexed(true);
        }
    }

    /** Visits the next records. */
    public static void advance(ContentsState state) {
        ContentsRecord.Builder cluster = state.cluster();
        if (!cluster.getSpaceIndexed() && advanceFiles(state, cluster) && advanceChunks(state, cluster)) {
            cluster.setSpaceIndexed(true).clearIndexedInode().clearIndexedChunk();
        }
    }

    /** Returns whether no file is left. */
    private static boolean advanceFiles(ContentsState state, ContentsRecord.Builder cluster) {
        List<FileRecord> missing = new ArrayList<>();
        int[] visited = new int[1];
        ContentsTables.FILES.scan(state.changes(), new InodeId(cluster.getIndexedInode() + 1), 0, (inode, file) -> {
            if (!file.getPackable() && ContentsLimits.packable(file)) {
                missing.add(file);
            }
            cluster.setIndexedInode(inode.value());
            return ++visited[0] < VISITED_MAX;
        });
        missing.forEach(state::putFile);
        return visited[0] < VISITED_MAX;
    }

    /** Returns whether no chunk is left. */
    private static boolean advanceChunks(ContentsState state, ContentsRecord.Builder cluster) {
        List<ChunkId> missing = new ArrayList<>();
        int[] visited = new int[1];
        ContentsTables.CHUNKS.scan(state.changes(), new ChunkId(cluster.getIndexedChunk() + 1), 0, (chunk, record) -> {
            int rank = ContentsLimits.wasteRank(Integer.toUnsignedLong(record.getLength()), record.getLiveBytes());
            if (rank != record.getWasteRank()) {
                missing.add(chunk);
            }
            cluster.setIndexedChunk(chunk.value());
            return ++visited[0] < VISITED_MAX;
        });
        for (ChunkId chunk : missing) {
            // The ledger classifies every record that it has loaded.
            var _ = state.chunks().find(chunk);
        }
        return visited[0] < VISITED_MAX;
    }
}
