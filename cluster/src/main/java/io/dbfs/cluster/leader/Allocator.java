package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.cluster.member.Candidate;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.member.WantedClass;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.machine.ReservedIds;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.Placement;
import io.dbfs.proto.StorageClass;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Allocates chunk ids and the nodes to write them to. Thread-safe. */
final class Allocator {
    private static final int COUNT_MAX = 64;
    /** Within this time a node has usually reported its deletions. */
    private static final int RETRY_MILLIS = 300;

    private final ReservedIds ids;
    private final NodeMonitor nodes;
    private final ChainPolicy policy;
    private final LeaderSettings settings;
    private final Supplier<ContentsRecord> cluster;
    private final BooleanSupplier reclaim;

    /** The number of nodes that a chain should have, and must have, and their preferred class. */
    private record Copies(int wanted, int minimum, DiskClass diskClass) {}

    /**
     * @param cluster the cluster's record, which has the numbers of replicas
     * @param reclaim starts to reclaim space; returns whether there may be more soon
     */
    Allocator(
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
    CompletableFuture<AllocateReply> allocate(AllocateRequest request) {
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
            Copies copies = new Copies(
                    ReplicaCounts.of(record, storage),
                    ReplicaCounts.minimum(record, storage),
                    WantedClass.ofNew(record, storage, request.getPack()));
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

    /** Returns whether the nodes have room for many more chunks of the full size. */
    boolean hasAmpleSpace() {
        int copies = ReplicaCounts.minimum(cluster.get(), StorageClass.getDefaultInstance());
        return PlacementSize.of(nodes.candidatesAsReported(), copies, settings.chunkSizeBytes(), 0)
                        .chunkBytes()
                == settings.chunkSizeBytes();
    }

    private PlacementSize size(List<Candidate> candidates, Copies copies, AllocateRequest request) {
        return PlacementSize.of(candidates, copies.minimum(), settings.chunkSizeBytes(), request.getBytes());
    }

    private List<Candidate> chain(
            List<Candidate> candidates, Copies copies, int bytes, Set<Integer> avoid, String nearHost) {
        return policy.preferring(copies.diskClass())
                .choose(candidates, copies.wanted(), copies.minimum(), bytes, avoid, nearHost);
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

    /**
     * Length of new chunks and number of placements for one request. Chunks have the configured size while there is plenty of space
     * and become shorter as nodes fill up, so that less than one percent of a node's space stays unusable.
     *
     * @param chunkBytes recommended length of new chunks
     * @param placedBytes largest chunk allowed in each of these placements
     * @param countMax maximum number of placements
     */
    private record PlacementSize(int chunkBytes, int placedBytes, int countMax) {
        /** Smallest recommended chunk. */
        static final int CHUNK_BYTES_MIN = 256 << 10;
        /** At least this many chunks of the recommended length fit on the limiting node. */
        private static final int CHUNKS_THAT_FIT = 32;
        /** One request gets at most one part in this many of the space, because others write as well. */
        private static final int REQUEST_SHARE = 2;

        private static final int BLOCK_BYTES = 64 << 10;

        /**
         * Computes the size from the nodes' free space.
         *
         * @param copies replicas of each chunk; the node with the least space among the {@code copies} emptiest is the limit
         * @param chunkBytesMax the cluster's largest chunk
         * @param wantedBytes length of the longest chunk to be written; 0: unknown. It may exceed the recommended length if the
         *     writer buffered it when there was more space; it then gets a single placement
         */
        static PlacementSize of(List<Candidate> candidates, int copies, int chunkBytesMax, int wantedBytes) {
            long room = candidates.stream()
                    .map(Candidate::freeBytes)
                    .sorted(Comparator.reverseOrder())
                    .skip(copies - 1L)
                    .findFirst()
                    .orElse(0L);
            long share = Long.highestOneBit(Math.max(1, room / CHUNKS_THAT_FIT));
            long best = Math.min(chunkBytesMax, Math.max(CHUNK_BYTES_MIN, share));
            long wanted = (Math.min(wantedBytes, chunkBytesMax) + BLOCK_BYTES - 1L) / BLOCK_BYTES * BLOCK_BYTES;
            if (wanted > best) {
                return new PlacementSize((int) best, (int) wanted, 1);
            }
            long count = Math.max(1, Math.min(Integer.MAX_VALUE, room / REQUEST_SHARE / best));
            return new PlacementSize((int) best, (int) best, (int) count);
        }
    }
}
