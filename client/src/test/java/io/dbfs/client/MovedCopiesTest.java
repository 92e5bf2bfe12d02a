package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.cluster.chunk.store.MemoryChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ReportBadReplicaRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads of chunks whose cached placement is outdated. */
final class MovedCopiesTest {
    private static final int CHUNKS = 12;
    private static final int LENGTH = CHUNKS << 20;
    private static final int READS = 6;

    private final Channels channels = new Channels();
    private final byte[] bytes = new byte[LENGTH];
    private TestSystem system;

    @BeforeEach
    void start() throws IOException {
        new SplittableRandom(1).nextBytes(bytes);
        system = new TestSystem();
    }

    @AfterEach
    void stop() {
        channels.close();
        system.close();
    }

    @Test
    void afterAMoveThePlacementIsAskedForOnceAndEveryReadGoesToACopy() {
        TestMount mount = system.patientMount();
        mount.put("file", bytes);
        Fd fd = mount.open("file", 0);
        assertArrayEquals(bytes, mount.read(fd, 0, LENGTH));
        loseAllCopiesOn(2);
        Await.until("every chunk has two copies again", () -> copies() == 2L * CHUNKS);
        // Which replica a read asks depends on how busy the nodes are: it may take some reads until one meets the old
        // placement.
        boolean renewed = false;
        for (int reads = 0; reads < READS; reads++) {
            Map<String, Long> calls = mount.calls(() -> assertArrayEquals(bytes, mount.read(fd, 0, LENGTH)));
            if (renewed) {
                // A missing copy would be reported. The number of reads says nothing, since slow ones are hedged.
                assertEquals(Set.of("chunks"), calls.keySet());
            }
            long asked = calls.getOrDefault("Contents/GetExtents", 0L);
            assertTrue(asked <= 1, "asked for the extents " + asked + " times");
            renewed |= asked == 1;
        }
        mount.close(fd);
    }

    /** Deletes the replicas and reports them as missing, like readers do. */
    private void loseAllCopiesOn(int node) {
        MemoryChunkStore store = system.cluster().store(node);
        List<ChunkId> lost = new ArrayList<>();
        store.scan(entry -> lost.add(entry.id()));
        lost.forEach(store::delete);
        lost.forEach(chunk -> ContentsGrpc.newBlockingStub(
                        channels.control(system.cluster().leaderAddress()))
                .withDeadlineAfter(10, TimeUnit.SECONDS)
                .reportBadReplica(ReportBadReplicaRequest.newBuilder()
                        .setChunkId(chunk.value())
                        .setNodeId(node)
                        .setMissing(true)
                        .build()));
    }

    private long copies() {
        long all = 0;
        for (int node = 1; node <= 3; node++) {
            all += system.cluster().store(node).usage().chunks();
        }
        return all;
    }
}
