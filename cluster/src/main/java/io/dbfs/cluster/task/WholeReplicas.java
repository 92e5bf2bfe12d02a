package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.Redundancy;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ShardIds;
import io.dbfs.proto.ChunkRecord;
import java.util.ArrayList;
import java.util.List;

/** Distinguishes intact from damaged replicas by a chunk's record. */
public final class WholeReplicas {
    private WholeReplicas() {}

    /** All nodes with a replica, damaged ones last: single blocks can still be read from them. */
    public static List<Integer> wholeFirst(ChunkRecord record) {
        if (record.getDamagedCount() == 0) {
            return record.getReplicasList();
        }
        List<Integer> nodes = new ArrayList<>(record.getReplicasList());
        nodes.removeAll(record.getDamagedList());
        nodes.addAll(record.getDamagedList());
        return nodes;
    }

    /** Whether a node has a replica or shard recorded as intact. */
    static boolean isWholeOn(ContentsView view, int node, ChunkId chunk) {
        return view.chunk(view.owner(chunk))
                .filter(record -> ShardIds.isShard(chunk.value())
                        ? Redundancy.allShards(record)
                                .anyMatch(shard -> shard.getId() == chunk.value()
                                        && shard.getNodeId() == node
                                        && !shard.getDamaged())
                        : isWholeOn(record, node))
                .isPresent();
    }

    /** Whether a node has a replica recorded as intact. */
    static boolean isWholeOn(ChunkRecord record, int node) {
        return record.getReplicasList().contains(node)
                && !record.getDamagedList().contains(node);
    }
}
