package io.dbfs.cluster.leader.work;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ListLostReply;
import io.dbfs.proto.ListLostRequest;
import io.dbfs.proto.LostChunk;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists the chunks without an intact replica on a live node, with their files, page by page. Reads only an index of these chunks.
 */
public final class LostChunks {
    /** Maximum number of files listed for one chunk, which clones may share. */
    private static final int INODES_MAX = 100;

    private LostChunks() {}

    public static ListLostReply list(ContentsView view, ListLostRequest request) {
        int requested = request.getLimit();
        int limit = requested <= 0
                ? ContentsLimits.REPLY_ENTRIES_MAX
                : Math.min(requested, ContentsLimits.REPLY_ENTRIES_MAX);
        Set<Integer> leaving = leaving(view);
        ListLostReply.Builder reply = ListLostReply.newBuilder()
                .setEnd(true)
                .setRollback(view.timeline().rollback());
        view.belowCopies(0, request.getAfter(), chunk -> {
            if (reply.getChunksCount() == limit) {
                reply.setEnd(false);
                return false;
            }
            view.chunk(chunk)
                    .filter(record -> leaving.stream().noneMatch(node -> WholeReplicas.isWholeOn(record, node)))
                    .ifPresent(record -> reply.addChunks(describe(view, chunk, record)));
            return true;
        });
        return reply.build();
    }

    /** Leaving nodes: their replicas no longer count but are still readable. */
    private static Set<Integer> leaving(ContentsView view) {
        return view.nodes().stream()
                .filter(node -> node.getState() == NodeState.LEAVING)
                .map(NodeRecord::getNodeId)
                .collect(Collectors.toSet());
    }

    /** A chunk with the files that refer to it. */
    static LostChunk describe(ContentsView view, ChunkId chunk, ChunkRecord record) {
        LostChunk.Builder lost = LostChunk.newBuilder()
                .setChunk(ChunkInfo.newBuilder()
                        .setId(chunk.value())
                        .setLength(record.getLength())
                        .addAllReplicas(record.getReplicasList()))
                .addAllDamaged(record.getDamagedList());
        if (record.getLiveBytes() > 0) {
            lost.addInodes(record.getInode());
        }
        view.sharers(chunk, inode -> {
            if (lost.getInodesCount() == INODES_MAX) {
                lost.setMoreInodes(true);
                return false;
            }
            lost.addInodes(inode.value());
            return true;
        });
        return lost.build();
    }
}
