package io.dbfs.client.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount;
import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.connection.LocksClient;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.LockFence;
import io.dbfs.client.model.PlacementOffer;
import io.dbfs.client.model.RewrittenChunks;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import io.dbfs.common.takeover.Intent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Writers without a placement release what the mount holds, and retry while space is being reclaimed. */
final class PlacementPoolTest {
    private static final int BYTES = 1 << 20;

    private final FullCluster cluster = new FullCluster();
    private int released;
    private boolean releasing;
    private long nanos;
    private final PlacementPool pool = new PlacementPool(
            cluster,
            () -> {
                released++;
                return releasing;
            },
            Duration.ofSeconds(30),
            () -> nanos += 1_000_000);

    @Test
    void asksAgainWhileSpaceIsReclaimed() {
        cluster.next(reply(0, BYTES, 1));
        cluster.next(reply(0, BYTES, 1));
        cluster.next(reply(1, BYTES, 0));
        assertEquals(new ChunkId(1), pool.take(BYTES, Set.of()).chunk());
        assertEquals(2, released, "each attempt releases what the mount holds");
    }

    @Test
    void fullIsFullWhenNothingIsReclaimed() {
        cluster.next(FullCluster::full);
        TestMount.assertErrno(Errno.ENOSPC, () -> pool.take(BYTES, Set.of()));
        assertEquals(1, released);
    }

    @Test
    void asksAgainWhileDeletedFilesAreReleased() {
        releasing = true;
        cluster.next(FullCluster::full);
        cluster.next(reply(1, BYTES, 0));
        assertEquals(new ChunkId(1), pool.take(BYTES, Set.of()).chunk());
    }

    @Test
    void waitingForSpaceEndsInTime() {
        for (int i = 0; i < 4; i++) {
            cluster.next(() -> {
                nanos += PlacementPool.RECLAIM_TIMEOUT.toNanos() / 2;
                return reply(0, BYTES, 1).get();
            });
        }
        TestMount.assertErrno(Errno.ENOSPC, () -> pool.take(BYTES, Set.of()));
        assertTrue(cluster.replies.size() >= 1, "it failed before the last reply");
    }

    @Test
    void placementsThatExpiredDuringAnOutageAreRequestedAgain() {
        cluster.next(() -> {
            nanos += Duration.ofDays(1).toNanos();
            return reply(1, BYTES, 0).get();
        });
        cluster.next(reply(2, BYTES, 0));

        assertEquals(new ChunkId(2), pool.take(BYTES, Set.of()).chunk());
    }

    @Test
    void anOutageDoesNotCountAsWaitingForSpace() {
        cluster.next(() -> {
            nanos += 2 * PlacementPool.RECLAIM_TIMEOUT.toNanos();
            return reply(0, BYTES, 1).get();
        });
        cluster.next(reply(1, BYTES, 0));

        assertEquals(new ChunkId(1), pool.take(BYTES, Set.of()).chunk());
    }

    @Test
    void aPlaceThatIsTooSmallIsLeftForSmallerChunks() {
        cluster.next(reply(1, BYTES, 0));
        assertEquals(BYTES, pool.chunkSizeBytes());
        cluster.next(reply(2, 4 * BYTES, 0));
        assertEquals(new ChunkId(2), pool.take(4 * BYTES, Set.of()).chunk());
        assertEquals(new ChunkId(1), pool.take(BYTES, Set.of()).chunk());
        assertEquals(List.of(0, 4 * BYTES), cluster.asked);
    }

    @Test
    void placesGivenBeforeANodeWasFullCountNoMore() {
        cluster.next(reply(1, BYTES, 0));
        assertEquals(BYTES, pool.chunkSizeBytes());
        pool.discardAll();
        cluster.next(reply(2, BYTES, 0));
        assertEquals(new ChunkId(2), pool.take(BYTES, Set.of()).chunk());
    }

    @Test
    void ofNodesToAvoidTheOneThatFailedLastIsLeft() {
        pool.discard(new NodeId(1), true);
        pool.discard(new NodeId(3), true);
        cluster.next(() -> offer(BYTES, 0, place(1, BYTES, 2, 3), place(2, BYTES, 2, 1), place(3, BYTES, 3, 2)));
        assertEquals(new ChunkId(2), pool.take(BYTES, Set.of(new NodeId(3))).chunk());
        cluster.next(reply(4, BYTES, 0));
        assertEquals(
                new ChunkId(4), pool.take(BYTES, Set.of()).chunk(), "no other write waits for the unresponsive node");
    }

    @Test
    void aNodeThatStallsMayBeALeaderThatStopped() {
        cluster.next(reply(1, BYTES, 0));
        assertEquals(BYTES, pool.chunkSizeBytes());
        pool.discard(new NodeId(1), false);
        assertEquals(List.of(), cluster.suspects, "one that refused a chunk is alive");
        pool.discard(new NodeId(1), true);
        assertEquals(List.of("host:1"), cluster.suspects);
    }

    @Test
    void aFullClusterStillTellsWhatFewBytesNeed() {
        cluster.next(FullCluster::full);
        assertTrue(pool.chunkSizeBytes() > 0);
    }

    private static PlacementOffer.Place place(int chunk, int bytes, int... nodes) {
        List<ChunkReplica> replicas = IntStream.of(nodes)
                .mapToObj(node -> new ChunkReplica(new NodeId(node), "host:" + node))
                .toList();
        return new PlacementOffer.Place(new ChunkPlacement(new ChunkId(chunk), replicas), bytes);
    }

    private static PlacementOffer offer(int bytes, int retryMillis, PlacementOffer.Place... places) {
        return new PlacementOffer(List.of(places), bytes, 1, Duration.ofMinutes(1), Duration.ofMillis(retryMillis));
    }

    private static Supplier<PlacementOffer> reply(int chunk, int bytes, int retryMillis) {
        return () -> chunk == 0 ? offer(bytes, retryMillis) : offer(bytes, retryMillis, place(chunk, bytes, 1));
    }

    /** Returns prepared replies to allocations. */
    private static final class FullCluster implements ContentsClient {
        @Override
        public Supplier<ContentsOutcome> prepare(Intent intent, ContentsCommand command, @Nullable LockFence fence) {
            throw new AssertionError("the pool commits nothing");
        }

        @Override
        public String describe() {
            return "cluster main";
        }

        @Override
        public boolean hasLostNodesOf(ChunkPlacement chunk) {
            throw new AssertionError("the pool has no stored chunks");
        }

        private final Deque<Supplier<PlacementOffer>> replies = new ArrayDeque<>();
        private final List<Integer> asked = new ArrayList<>();
        private final List<String> suspects = new ArrayList<>();

        void next(Supplier<PlacementOffer> reply) {
            replies.addLast(reply);
        }

        /** The reply of a full cluster. */
        @SuppressWarnings("DoNotCallSuggester") // Called as a supplier of replies.
        static PlacementOffer full() {
            throw new FsException(Errno.ENOSPC, "full");
        }

        @Override
        public ContentsClient withPolicy(StoragePolicy policy) {
            throw new UnsupportedOperationException();
        }

        @Override
        public PlacementOffer allocate(int count, int bytes, Collection<NodeId> avoid) {
            asked.add(bytes);
            return replies.removeFirst().get();
        }

        @Override
        public PlacementOffer allocateOne(int bytes, Collection<NodeId> avoid, Duration timeout) {
            return allocate(1, bytes, avoid);
        }

        @Override
        public void abandonChunks(List<ChunkPlacement> chunks) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void rewrite(RewrittenChunks chunks) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ContentsOutcome execute(Intent intent, ContentsCommand command, @Nullable LockFence fence) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<ContentsOutcome> initialize(
                ContentsCommand.Initialize files, BooleanSupplier isWanted, Duration timeout) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileExtents open(InodeId inode, int extentsMax) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FileExtents extents(InodeId inode, long offset, long length, int extentsMax) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<ContentsAttributes> stat(List<InodeId> inodes) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void reportBadReplica(ChunkPlacement chunk, NodeId node, boolean missing) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void suspect(String server) {
            suspects.add(server);
        }

        @Override
        public LocksClient locks() {
            throw new UnsupportedOperationException();
        }
    }
}
