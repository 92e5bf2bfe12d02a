package io.dbfs.admin.check;

import com.google.common.base.Suppliers;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.MirrorAdmin;
import io.dbfs.admin.tree.PathFinder;
import io.dbfs.common.ChunkId;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Progress;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ListLostReply;
import io.dbfs.proto.ListLostRequest;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.LostChunk;
import io.dbfs.proto.NodeRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Queries clusters for lost chunks, and the supernode for the paths of their files. */
final class LostClient {
    /** Maximum number of files reported at once: these should be restored first. */
    static final int FILES_MAX = 10_000;

    static final int CHUNKS_MAX = 100_000;

    private final SystemAccess system;
    private final List<LostReport.Chunk> chunks = new ArrayList<>();
    private final Set<Long> files = new LinkedHashSet<>();
    private boolean complete = true;

    private LostClient(SystemAccess system) {
        this.system = system;
    }

    /**
     * The lost chunks of these clusters, except for those that are down and not responsible for any files.
     *
     * @throws CommandFailure if the leader of a cluster or of the supernode does not answer
     */
    static LostReport ask(SystemAccess system, List<ClusterStatus> clusters, Progress progress) {
        LostClient client = new LostClient(system);
        long known = clusters.stream()
                .mapToLong(cluster -> cluster.getFigures().getChunksLost())
                .sum();
        try (Progress.Step step = progress.start("chunks", known)) {
            clusters.stream()
                    .filter(cluster -> !MirrorAdmin.isStoppedStandby(cluster))
                    .forEach(cluster -> client.listLost(cluster, step));
        }
        Map<Long, List<String>> paths = PathFinder.find(system, client.files, progress);
        return new LostReport(client.chunks, paths, client.complete);
    }

    private void listLost(ClusterStatus cluster, Progress.Step step) {
        Supplier<Map<Integer, String>> names = Suppliers.memoize(() -> nodeNames(cluster));
        long after = 0;
        for (boolean end = false; !end; ) {
            ListLostReply page = page(cluster, after);
            for (LostChunk lost : page.getChunksList()) {
                if (chunks.size() == CHUNKS_MAX) {
                    complete = false;
                    return;
                }
                add(cluster.getName(), lost, names.get());
                after = lost.getChunk().getId();
            }
            step.add(page.getChunksCount());
            end = page.getEnd() || page.getChunksCount() == 0;
        }
    }

    private ListLostReply page(ClusterStatus cluster, long after) {
        ListLostRequest request = ListLostRequest.newBuilder().setAfter(after).build();
        return system.cluster(cluster, ContentsGrpc.getListLostMethod(), request);
    }

    /** Asks the cluster, because a new leader of the supernode may not know all nodes yet. */
    private Map<Integer, String> nodeNames(ClusterStatus cluster) {
        return system.nodes(cluster).stream()
                .map(ListedNode::getRecord)
                .collect(Collectors.toMap(NodeRecord::getNodeId, NodeRecord::getName));
    }

    /** A node that has been removed has only its ID. */
    private static List<LostReport.Node> named(List<Integer> nodes, Map<Integer, String> names) {
        return nodes.stream()
                .map(id -> new LostReport.Node(id, names.getOrDefault(id, "node " + id)))
                .toList();
    }

    private void add(String cluster, LostChunk lost, Map<Integer, String> names) {
        List<Integer> unreachable = new ArrayList<>(lost.getChunk().getReplicasList());
        unreachable.removeAll(lost.getDamagedList());
        complete &= !lost.getMoreInodes();
        for (long inode : lost.getInodesList()) {
            if (files.size() < FILES_MAX) {
                files.add(inode);
            } else {
                complete &= files.contains(inode);
            }
        }
        chunks.add(new LostReport.Chunk(
                cluster,
                new ChunkId(lost.getChunk().getId()).toString(),
                Integer.toUnsignedLong(lost.getChunk().getLength()),
                named(lost.getDamagedList(), names),
                named(unreachable, names),
                lost.getInodesList()));
    }
}
