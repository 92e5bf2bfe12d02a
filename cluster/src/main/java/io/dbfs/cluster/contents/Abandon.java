package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ContentsTables.NodeChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.AbandonChunks;
import io.dbfs.proto.ChunkInfo;
import java.util.ArrayList;
import java.util.List;

/**
 * Records chunks that their writers abandoned and queues them for deletion. A chunk stays recorded until the low
 * watermark passes it, so that a late commit that refers to it is refused.
 */
final class Abandon {
    private Abandon() {}

    /** A chunk with a record was committed after all, and is kept. */
    static void apply(ContentsState state, AbandonChunks command) {
        for (ChunkInfo chunk : command.getChunksList()) {
            ChunkId id = new ChunkId(chunk.getId());
            boolean handedOut = Long.compareUnsigned(id.value(), state.cluster().getNextChunkId()) < 0;
            if (handedOut && !ContentsTables.CHUNKS.contains(state.changes(), id)) {
                if (Long.compareUnsigned(id.value(), state.cluster().getVoidBelow()) >= 0) {
                    ContentsTables.ABANDONED.add(state.changes(), id);
                }
                chunk.getReplicasList().stream()
                        .filter(node -> state.node(node).isPresent())
                        .forEach(node -> ContentsTables.DROPS.add(state.changes(), new NodeChunk(node, id)));
            }
        }
    }

    /** Deletes the entries of abandoned chunks below the low watermark, a bounded number. */
    static void forget(ContentsState state) {
        long watermark = state.cluster().getVoidBelow();
        List<ChunkId> passed = new ArrayList<>();
        ContentsTables.ABANDONED.scan(state.changes(), chunk -> {
            boolean below = Long.compareUnsigned(chunk.value(), watermark) < 0;
            if (below) {
                passed.add(chunk);
            }
            return below && passed.size() < ContentsLimits.ABANDONED_FORGOTTEN_MAX;
        });
        passed.forEach(chunk -> ContentsTables.ABANDONED.remove(state.changes(), chunk));
    }
}
