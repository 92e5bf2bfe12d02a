package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.Extent;
import io.dbfs.proto.LeaveRequest;
import io.dbfs.proto.ListNodesRequest;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.ReportBadReplicaRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemoryClusterTest {
    private static final long INODE = 42;

    private final TestClient client = new TestClient();
    private final byte[] bytes = new byte[300_000];
    private MemoryCluster cluster;
    private String leader;

    @BeforeEach
    void startThreeNodes() throws Exception {
        new Random(1).nextBytes(bytes);
        LeaderSettings settings =
                LeaderSettings.of(2, 2, 1 << 20).withFailureTimeouts(Duration.ofMillis(1500), Duration.ofSeconds(3));
        cluster = MemoryCluster.start("test", 3, List.of(), settings);
        leader = cluster.leaderAddress();
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void aWrittenChunkIsOnTwoNodesAndReadsBack() {
        List<Integer> nodes = client.write(leader, INODE, bytes);
        assertEquals(2, new TreeSet<>(nodes).size());
        assertArrayEquals(bytes, client.read(leader, INODE));
    }

    @Test
    void theOnlyVoterIsNotRemovedEvenByForce() {
        LeaveRequest request =
                LeaveRequest.newBuilder().setNodeId(1).setForce(true).build();
        assertEquals(
                "node node-1 is needed: without it, too few voters are in service for a quorum (expected: start the other voters first)",
                client.members(leader).leave(request).getRefusal().getMessage());
    }

    @Test
    void aStopDuringTheFirstJoinIsAnnounced() throws Exception {
        NodeIdentity identity = NodeIdentity.inMemory();
        Thread stop;
        // The node cannot store its ID while this monitor is held.
        synchronized (identity) {
            NodeProcess node =
                    cluster.add("test", identity, List.of(), LeaderSettings.of(2, 2, 1 << 20), TransportSecurity.off());
            Await.until("the leader has admitted the node", () -> listed().size() == 4);
            stop = new Thread(node::announceStop);
            stop.start();
            Await.until("the stop has begun", () -> !stop.isAlive() || stop.getState() == Thread.State.WAITING);
        }
        stop.join();
        assertEquals(
                1,
                listed().stream().filter(node -> node.getRecord().getStopped()).count());
    }

    private List<ListedNode> listed() {
        return client.members(leader)
                .listNodes(ListNodesRequest.getDefaultInstance())
                .getNodesList();
    }

    @Test
    void aDeadNodesChunksAreCopiedElsewhere() throws Exception {
        long chunk = writeAwayFrom(1);
        cluster.kill(2);
        Await.until("the chunk is on nodes 1 and 3", () -> replicas().equals(Set.of(1, 3)));
        assertEquals(bytes.length, cluster.store(1).length(new ChunkId(chunk)));
        assertArrayEquals(bytes, client.read(leader, INODE));
    }

    @Test
    void aDroppedFilesChunksAreDeletedOnTheirNodes() throws Exception {
        client.write(leader, INODE, bytes);
        client.drop(leader, INODE);
        Await.until("no chunk is left", () -> chunksStored() == 0);
    }

    @Test
    void aDamagedCopyIsReplacedByAGoodOne() throws Exception {
        long chunk = writeAwayFrom(1);
        cluster.store(2).damage(new ChunkId(chunk));
        client.contents(leader)
                .reportBadReplica(ReportBadReplicaRequest.newBuilder()
                        .setChunkId(chunk)
                        .setNodeId(2)
                        .build());
        Await.until(
                "two copies are whole",
                () -> replicas().size() == 2 && replicas().stream().allMatch(node -> isWhole(node, chunk)));
        assertArrayEquals(bytes, client.read(leader, INODE));
    }

    @Test
    void manyInlinePiecesAreRewrittenIntoAChunk() throws Exception {
        List<Integer> offsets =
                IntStream.range(0, 300).map(i -> i * 1000).boxed().toList();
        ByteString piece = ByteString.copyFrom(bytes, 0, 500);
        client.writeInline(leader, INODE, offsets, piece);
        byte[] before = client.read(leader, INODE);
        Await.until(
                "no piece is inline",
                () -> client.open(leader, INODE).getExtentsList().stream().noneMatch(Extent::hasInline));
        assertArrayEquals(before, client.read(leader, INODE));
        assertEquals(1, client.open(leader, INODE).getChunksCount());
    }

    @Test
    void whatIsLeftOfAMostlyDeadChunkIsRewrittenAndTheChunkGoes() throws Exception {
        client.write(leader, INODE, bytes);
        long first = client.open(leader, INODE).getChunks(0).getId();
        byte[] most = Arrays.copyOf(bytes, 250_000);
        client.write(leader, INODE, most);
        Await.until(
                "the first chunk is rewritten",
                () -> client.open(leader, INODE).getChunksList().stream().noneMatch(chunk -> chunk.getId() == first));
        assertArrayEquals(bytes, client.read(leader, INODE));
    }

    @Test
    void aCompactionFillsItsChunksBySplittingExtents() throws Exception {
        List<Integer> offsets =
                IntStream.range(0, 34).map(i -> i * 40_000).boxed().toList();
        ByteString piece = ByteString.copyFrom(bytes, 0, 30_000);
        client.writeInline(leader, INODE, offsets, piece);
        client.writeInline(leader, INODE, List.of(1_400_000), piece);
        byte[] before = client.read(leader, INODE);
        Await.until(
                "no piece is inline",
                () -> client.open(leader, INODE).getExtentsList().stream().noneMatch(Extent::hasInline));
        assertArrayEquals(before, client.read(leader, INODE));
        assertEquals(
                List.of(1 << 20, 35 * 30_000 - (1 << 20)),
                client.open(leader, INODE).getChunksList().stream()
                        .map(ChunkInfo::getLength)
                        .toList());
    }

    @Test
    void aNodeThatIsMuchEmptierGetsChunksOfTheOthers() throws Exception {
        byte[] chunkful = new byte[1 << 20];
        new Random(2).nextBytes(chunkful);
        AllocateRequest awayFromThree =
                AllocateRequest.newBuilder().addAvoidNodes(3).build();
        int files = 60;
        for (int inode = 1; inode <= files; inode++) {
            client.write(leader, inode, chunkful, awayFromThree);
        }
        Await.until("all are about equally full, each of 256 MiB", () -> {
            LongSummaryStatistics stored = IntStream.of(1, 2, 3)
                    .mapToLong(node -> cluster.store(node).usage().bytes())
                    .summaryStatistics();
            return stored.getMax() - stored.getMin() <= 26 << 20;
        });
        for (int inode = 1; inode <= files; inode++) {
            assertArrayEquals(chunkful, client.read(leader, inode));
            assertEquals(2, client.open(leader, inode).getChunks(0).getReplicasCount());
        }
    }

    @Test
    void withOneLiveNodeNothingIsAllocated() throws Exception {
        cluster.kill(2);
        cluster.kill(3);
        Await.until(
                "allocation is refused",
                () -> client.allocate(leader).getRefusal().getErrno() == Errno.EAGAIN.code());
    }

    /** Rewrites a file until its chunk has no replica on this node; returns the chunk. */
    private long writeAwayFrom(int node) {
        for (int attempt = 0; attempt < 100; attempt++) {
            if (!client.write(leader, INODE, bytes).contains(node)) {
                return client.open(leader, INODE).getChunks(0).getId();
            }
        }
        throw new AssertionError("100 chunks were all placed on node " + node);
    }

    private Set<Integer> replicas() {
        return new TreeSet<>(client.open(leader, INODE).getChunks(0).getReplicasList());
    }

    private boolean isWhole(int node, long chunk) {
        try {
            return cluster.store(node).verify(new ChunkId(chunk), read -> {}) == bytes.length;
        } catch (FsException damaged) {
            return false;
        }
    }

    private long chunksStored() {
        return cluster.store(1).usage().chunks()
                + cluster.store(2).usage().chunks()
                + cluster.store(3).usage().chunks();
    }
}
