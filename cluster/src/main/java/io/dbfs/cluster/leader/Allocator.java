package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.cluster.member.Candidate;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.machine.ReservedIds;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.Placement;
import io.dbfs.proto.StorageClass;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Allocates chunk ids and the nodes to write them to. Thread-safe. */
public final class Allocator {
    private static final int COUNT_MAX = 64;
    /** Within this time a node has usually reported its deletions. */
    private static final int RETRY_MILLIS = 300;

    private final ReservedIds ids;
    private final NodeMonitor nodes;
    private final ChainPolicy policy;
    private final LeaderSettings settings;
    private final Supplier<ContentsRecord> cluster;
    private final BooleanSupplier reclaim;

    /** The number of nodes that a chain should have, and must have. */
    private record Copies(int wanted, int minimum) {}

    /**
     * @param cluster the cluster's record, which has the numbers of replicas
     * @param reclaim starts to reclaim space; returns whether there may be more soon
     */
    public Allocator(
            ReservedIds ids,
            NodeMonitor nodes,
            ChainPolicy policy,
            LeaderSettings settings,
            Supplier<ContentsRecord> cluster,
            BooleanSupplier reclaim) {
        this.ids = ids;
        this.nodes = nodes;
        this.policy = policy;
        this.settings = settings;
        this.cluster = cluster;
        this.reclaim = reclaim;
    }

    /**
     * Returns as many placements as fit. Fails with ENOSPC if too few nodes have space for {@code minReplicas} and nothing is
     * left to reclaim, and with EAGAIN if too few nodes are alive, as just after a change of leader.
     */
    public CompletableFuture<AllocateReply> allocate(AllocateRequest request) {
        if (request.getEarlierChainCount() > 0) {
            boolean lost = request.getEarlierChainList().stream()
                    .noneMatch(
                            node -> nodes.addresses(List.of(node.getNodeId())).contains(node));
            return CompletableFuture.completedFuture(
                    AllocateReply.newBuilder().setEarlierChainLost(lost).build());
        }
        int count = Math.max(1, Math.min(COUNT_MAX, request.getCount()));
        return ids.take(count).thenApply(first -> {
            ContentsRecord record = cluster.get();
            if (record.getClusterUuid().isEmpty()) {
                throw new FsException(Errno.EAGAIN, "the cluster is still being formed");
            }
            StorageClass storage = request.getStorageClass();
            ReplicaLimits.requireValid(storage.getReplicas());
            Copies copies = new Copies(ReplicaCounts.of(record, storage), ReplicaCounts.minimum(record, storage));
            PlacementSize size = size(nodes.candidates(), copies, request);
            AllocateReply.Builder reply = AllocateReply.newBuilder()
                    .setChunkSizeBytes(size.chunkBytes())
                    .setMinReplicas(copies.minimum())
                    .setValidMillis((int) settings.placementValid().toMillis());
            Set<Integer> avoid = new HashSet<>(request.getAvoidNodesList());
            for (int i = 0; i < Math.min(count, size.countMax()); i++) {
                List<Candidate> chain =
                        chain(nodes.candidates(), copies, size.placedBytes(), avoid, request.getNearHost());
                if (chain.size() < copies.minimum()) {
                    break;
                }
                reply.addPlacements(place(first + i, chain, size.placedBytes()));
            }
            return reply.getPlacementsCount() > 0 ? reply.build() : noRoom(reply, copies, request);
        });
    }

    private PlacementSize size(List<Candidate> candidates, Copies copies, AllocateRequest request) {
        return PlacementSize.of(candidates, copies.minimum(), settings.chunkSizeBytes(), request.getBytes());
    }

    private List<Candidate> chain(
            List<Candidate> candidates, Copies copies, int bytes, Set<Integer> avoid, String nearHost) {
        return policy.choose(candidates, copies.wanted(), copies.minimum(), bytes, avoid, nearHost);
    }

    private Placement place(long chunk, List<Candidate> chain, int bytes) {
        Placement.Builder placement = Placement.newBuilder().setChunkId(chunk).setMaxBytes(bytes);
        for (Candidate node : chain) {
            placement.addChain(node.toAddress());
            nodes.expect(node.nodeId(), bytes);
        }
        return placement.build();
    }

    /**
     * No placement fits. Space charged for earlier placements may never be used and is released after a moment, so the client
     * retries if that would be enough.
     */
    private AllocateReply noRoom(AllocateReply.Builder reply, Copies copies, AllocateRequest request) {
        List<Candidate> reported = nodes.candidatesAsReported();
        int least = copies.minimum();
        if (reported.size() < least) {
            throw new FsException(
                    Errno.EAGAIN, "live nodes: " + reported.size() + " (expected: at least " + least + ")");
        }
        int bytes = size(reported, copies, request).placedBytes();
        boolean onlyCharged = chain(reported, copies, bytes, Set.of(), "").size() >= least;
        if (onlyCharged || reclaim.getAsBoolean()) {
            return reply.setRetryMillis(RETRY_MILLIS).build();
        }
        throw new FsException(
                Errno.ENOSPC,
                "fewer than " + least + " of " + reported.size() + " live nodes have space for a chunk of " + bytes
                        + " bytes");
    }
}
