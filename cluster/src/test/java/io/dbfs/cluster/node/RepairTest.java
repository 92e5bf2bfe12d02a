package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.chunk.store.MemoryChunkStore;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.CopyState;
import io.dbfs.proto.GetScrubReply;
import io.dbfs.proto.GetScrubRequest;
import io.dbfs.proto.ReportBadReplicaRequest;
import io.dbfs.proto.ScrubGrpc;
import io.dbfs.proto.StartScrubRequest;
import io.dbfs.proto.VerifyChunksReply;
import io.dbfs.proto.VerifyChunksRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replicas are damaged or deleted in a running cluster of two nodes, where each has to be replaced in place. */
class RepairTest {
    private static final long INODE = 42;
    private static final int NODES = 2;

    private final TestClient client = new TestClient();
    private final byte[] bytes = new byte[300_000];
    private MemoryCluster cluster;
    private String leader;
    private ChunkId chunk;

    @BeforeEach
    void startTwoNodesWithOneFile() throws Exception {
        new Random(1).nextBytes(bytes);
        LeaderSettings settings =
                LeaderSettings.of(2, 2, 1 << 20).withFailureTimeouts(Duration.ofMillis(1500), Duration.ofSeconds(3));
        cluster = MemoryCluster.start("test", NODES, List.of(), settings);
        leader = cluster.leaderAddress();
        client.write(leader, INODE, bytes);
        chunk = new ChunkId(client.open(leader, INODE).getChunks(0).getId());
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void twoCopiesDamagedInDifferentBlocksBecomeTwoWholeOnes() throws Exception {
        store(1).damage(chunk, 1);
        store(2).damage(chunk, 3);
        reportBad(1);
        reportBad(2);
        Await.until("both copies are whole", () -> isWhole(1) && isWhole(2));
        Await.until("nothing counts as lost", () -> client.lost(leader).isEmpty());
        assertArrayEquals(bytes, client.read(leader, INODE));
    }

    @Test
    void aDamagedCopyIsReplacedInPlaceByTheGoodOne() throws Exception {
        store(2).damage(chunk, 0);
        reportBad(2);
        Await.until("the copy is whole again", () -> isWhole(2));
    }

    @Test
    void aMissingCopyIsMadeAgain() throws Exception {
        store(2).delete(chunk);
        reportBad(2);
        Await.until("the copy is there again", () -> isWhole(2));
    }

    @Test
    void aBlockThatNoCopyHasMakesTheChunkLostAndItsFileIsNamed() throws Exception {
        store(1).damage(chunk, 2);
        store(2).damage(chunk, 2);
        reportBad(1);
        reportBad(2);
        Await.until("the chunk is lost", () -> client.lost(leader).size() == 1);
        assertEquals(List.of(INODE), client.lost(leader).get(0).getInodesList());
        assertEquals(chunk.value(), client.lost(leader).get(0).getChunk().getId());
        // The damaged replica is kept, because its intact blocks are the only data left.
        assertEquals(bytes.length, store(1).length(chunk));
        assertEquals(bytes.length, store(2).length(chunk));
    }

    @Test
    void theLastCopyIsNoCopyWhenItIsMissing() throws Exception {
        store(1).delete(chunk);
        store(2).delete(chunk);
        reportBad(1);
        reportBad(2);
        Await.until("the chunk is lost", () -> client.lost(leader).size() == 1);
        client.drop(leader, INODE);
        Await.until("it went with its file", () -> client.lost(leader).isEmpty());
    }

    @Test
    void aScrubFindsADamagedCopyAndHasItReplaced() throws Exception {
        store(2).damage(chunk, 1);
        Refusals.check(
                scrub(2).startScrub(StartScrubRequest.newBuilder().setNodeId(2).build())
                        .getRefusal());
        Await.until("the copy is whole again", () -> isWhole(2));
        Await.until("the node knows", () -> {
            GetScrubReply status =
                    scrub(2).getScrub(GetScrubRequest.newBuilder().setNodeId(2).build());
            return status.getLast().getDamaged() == 1
                    && status.getLast().getRepaired() == 1
                    && status.getLast().getCopies() == 1
                    && status.getWaitingCount() == 0;
        });
    }

    @Test
    void singleCopiesAreVerifiedOnRequestAndRepaired() throws Exception {
        store(1).damage(chunk, 0);
        store(2).delete(chunk);
        assertEquals(List.of(CopyState.COPY_DAMAGED), verify(1));
        assertEquals(List.of(CopyState.COPY_MISSING), verify(2));
        // Neither copy is intact; the damaged one has all blocks but one.
        Await.until("the chunk is lost", () -> client.lost(leader).size() == 1);
    }

    private List<CopyState> verify(int node) {
        VerifyChunksReply reply = scrub(node)
                .verifyChunks(VerifyChunksRequest.newBuilder()
                        .setNodeId(node)
                        .addChunkIds(chunk.value())
                        .build());
        Refusals.check(reply.getRefusal());
        return reply.getStatesList();
    }

    private ScrubGrpc.ScrubBlockingStub scrub(int node) {
        return client.scrub(client.open(leader, INODE).getNodesList().stream()
                .filter(candidate -> candidate.getNodeId() == node)
                .findFirst()
                .orElseThrow()
                .getAddress());
    }

    private MemoryChunkStore store(int node) {
        return cluster.store(node);
    }

    private void reportBad(int node) {
        client.contents(leader)
                .reportBadReplica(ReportBadReplicaRequest.newBuilder()
                        .setChunkId(chunk.value())
                        .setNodeId(node)
                        .build());
    }

    private boolean isWhole(int node) {
        try {
            ByteBuffer read = ByteBuffer.allocate(bytes.length);
            store(node).read(chunk, 0, read);
            return read.flip().equals(ByteBuffer.wrap(bytes));
        } catch (FsException damaged) {
            return false;
        }
    }
}
