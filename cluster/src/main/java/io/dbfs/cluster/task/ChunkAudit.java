package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ShardIds;
import io.dbfs.proto.CheckChunksRequest;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares a range of a node's chunks with the records.
 *
 * @param unrecorded chunks on the node without a record of a replica there, as their records describe them
 * @param garbage chunks on the node that have no record and can never be committed
 * @param missing chunks recorded on the node that it did not list
 * @param unknownShards shards on the node that are not recorded there
 * @param upTo the end of the compared range, which is shorter than the requested one if many chunks are missing
 */
public record ChunkAudit(
        List<ChunkInfo> unrecorded, List<Long> garbage, VerifyList missing, List<Long> unknownShards, long upTo) {
    public static ChunkAudit of(ContentsView view, CheckChunksRequest request) {
        int node = request.getNodeId();
        // A node of an earlier release cannot continue after a shortened range.
        int missingMax = request.getConfirms() ? VerifyList.LOOKUPS_MAX : Integer.MAX_VALUE;
        List<Long> missing = missing(view, request, missingMax);
        long upTo = missing.size() == missingMax ? missing.getLast() : request.getUpTo();
        long voidBelow = view.cluster().getVoidBelow();
        List<ChunkInfo> unrecorded = new ArrayList<>();
        List<Long> garbage = new ArrayList<>();
        List<Long> unknownShards = new ArrayList<>();
        for (long id : request.getChunkIdsList()) {
            if (Long.compareUnsigned(id, upTo) > 0) {
                continue;
            }
            ChunkId chunk = new ChunkId(id);
            if (ShardIds.isShard(id)) {
                if (!view.holds(node, chunk) && !view.drops(node, chunk)) {
                    unknownShards.add(id);
                }
                continue;
            }
            Optional<ChunkRecord> record = view.chunk(chunk);
            // A chunk without a record may still be committed, unless it is below the low watermark or abandoned.
            boolean wanted = record.map(known -> known.getReplicasList().contains(node))
                    .orElseGet(() -> Long.compareUnsigned(id, voidBelow) >= 0 && !view.isAbandoned(chunk));
            if (!wanted && !view.drops(node, chunk)) {
                record.ifPresentOrElse(
                        known -> unrecorded.add(ChunkInfo.newBuilder()
                                .setId(id)
                                .setLength(known.getLength())
                                .setChecksum(known.getChecksum())
                                .build()),
                        () -> garbage.add(id));
            }
        }
        return new ChunkAudit(unrecorded, garbage, VerifyList.of(view, node, missing), unknownShards, upTo);
    }

    private static List<Long> missing(ContentsView view, CheckChunksRequest request, int max) {
        Set<Long> named = new HashSet<>(request.getChunkIdsList());
        List<Long> missing = new ArrayList<>();
        view.chunksOn(request.getNodeId(), request.getAfter(), chunk -> {
            if (Long.compareUnsigned(chunk.value(), request.getUpTo()) > 0) {
                return false;
            }
            if (!named.contains(chunk.value())) {
                missing.add(chunk.value());
            }
            return missing.size() < max;
        });
        return missing;
    }
}
