package io.dbfs.admin.check;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.CopyState;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.ScrubGrpc;
import io.dbfs.proto.VerifyChunksReply;
import io.dbfs.proto.VerifyChunksRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The copies of one file's chunks on one node, as verified now. The component names are JSON field names: they may be
 * added, but not changed or removed.
 *
 * @param intact number of intact copies
 * @param damaged ids of chunks whose copy is damaged
 * @param missing ids of chunks whose copy is not there
 * @param unverified ids of chunks for which the node has not answered
 */
public record CopyCheck(String node, long intact, List<String> damaged, List<String> missing, List<String> unverified) {
    /** The maximum amount of data that a node reads for one request. */
    private static final int REQUEST_BYTES_MAX = 32 << 20;

    private static final int REQUEST_CHUNKS_MAX = 16;

    /** The verification state of one node's replicas. */
    private record Copies(Deque<ChunkInfo> left, List<ChunkInfo> asked, Map<ChunkInfo, CopyState> found) {
        /** Selects the chunks for the next request. */
        void next() {
            asked.clear();
            long bytes = 0;
            while (!left.isEmpty()
                    && asked.size() < REQUEST_CHUNKS_MAX
                    && (asked.isEmpty() || bytes + left.element().getLength() <= REQUEST_BYTES_MAX)) {
                bytes += left.element().getLength();
                asked.add(left.remove());
            }
        }

        void answered(VerifyChunksReply reply) {
            for (int i = 0; i < asked.size(); i++) {
                found.put(asked.get(i), reply.getStates(i));
            }
        }

        /** Skips the remaining chunks of an unreachable node, because each further request would also time out. */
        void skipRemaining() {
            asked.addAll(left);
            left.clear();
        }
    }

    /** Verifies all replicas or shards of these chunks, on all nodes in parallel. */
    static List<CopyCheck> run(SystemAccess system, List<ListedNode> nodes, List<ChunkInfo> chunks) {
        Map<ListedNode, Copies> copies = new LinkedHashMap<>();
        for (ListedNode node : nodes) {
            List<ChunkInfo> here = chunks.stream()
                    .filter(chunk ->
                            chunk.getReplicasList().contains(node.getRecord().getNodeId()))
                    .flatMap(chunk -> FileChunks.files(chunk).stream()
                            .filter(file -> file.getNodeId() == node.getRecord().getNodeId())
                            .map(file -> chunk.toBuilder().setId(file.getId()).build()))
                    .toList();
            if (!here.isEmpty()) {
                copies.put(node, new Copies(new ArrayDeque<>(here), new ArrayList<>(), new LinkedHashMap<>()));
            }
        }
        while (copies.values().stream().anyMatch(of -> !of.left.isEmpty())) {
            ask(system, copies);
        }
        return copies.entrySet().stream()
                .map(entry -> of(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static void ask(SystemAccess system, Map<ListedNode, Copies> copies) {
        Map<ListedNode, VerifyChunksRequest> requests = new LinkedHashMap<>();
        copies.forEach((node, of) -> {
            if (!of.left.isEmpty()) {
                of.next();
                requests.put(node, request(node, of.asked));
            }
        });
        Map<ListedNode, VerifyChunksReply> replies = system.each(requests, ScrubGrpc.getVerifyChunksMethod());
        copies.forEach((node, of) -> {
            VerifyChunksReply reply = replies.get(node);
            if (reply != null) {
                of.answered(reply);
            } else if (requests.containsKey(node)) {
                of.skipRemaining();
            }
        });
    }

    private static VerifyChunksRequest request(ListedNode node, List<ChunkInfo> copies) {
        return VerifyChunksRequest.newBuilder()
                .setNodeId(node.getRecord().getNodeId())
                .addAllChunkIds(copies.stream().map(ChunkInfo::getId).toList())
                .build();
    }

    private static CopyCheck of(ListedNode node, Copies copies) {
        return new CopyCheck(
                node.getRecord().getName(),
                copies.found.values().stream()
                        .filter(state -> state == CopyState.COPY_INTACT)
                        .count(),
                ids(copies.found, CopyState.COPY_DAMAGED),
                ids(copies.found, CopyState.COPY_MISSING),
                copies.asked.stream()
                        .filter(chunk -> !copies.found.containsKey(chunk))
                        .map(chunk -> new ChunkId(chunk.getId()).toString())
                        .toList());
    }

    private static List<String> ids(Map<ChunkInfo, CopyState> found, CopyState wanted) {
        return found.entrySet().stream()
                .filter(entry -> entry.getValue() == wanted)
                .map(entry -> new ChunkId(entry.getKey().getId()).toString())
                .toList();
    }

    /** Number of copies that need repair. */
    public int bad() {
        return damaged.size() + missing.size();
    }
}
