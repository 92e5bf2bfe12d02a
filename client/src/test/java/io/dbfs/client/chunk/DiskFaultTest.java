package io.dbfs.client.chunk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.cluster.chunk.ChunkServiceOptions;
import io.dbfs.cluster.chunk.store.ChunkStoreOptions;
import io.dbfs.cluster.chunk.store.FileChunkStore;
import io.dbfs.common.Errno;
import io.dbfs.common.NodeId;
import io.dbfs.testing.LiveFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes on real files: node 1's disk hangs until released, node 3's is full. */
class DiskFaultTest {
    private static final int CHUNK_BYTES = 1_000_000;

    @TempDir
    Path root;

    private final BlockingQueue<String> reported = new LinkedBlockingQueue<>();
    private final byte[] bytes = new byte[CHUNK_BYTES];
    private ChunkNodes nodes;
    private WireChunkTransport transport;

    @BeforeEach
    void start() throws IOException {
        new SplittableRandom(1).nextBytes(bytes);
        nodes = new ChunkNodes(
                3,
                number -> number == 1 ? new GatedChunkStore(files(1, 0)) : files(number, number == 3 ? 1L << 60 : 0),
                ChunkServiceOptions.defaults());
        transport = transport(Duration.ofMinutes(1));
    }

    private WireChunkTransport transport(Duration hedgeAfter) {
        return new WireChunkTransport(
                nodes.channels,
                (chunk, node, missing) -> reported.add(chunk.chunk().value() + " " + node + " " + missing),
                nodes.timer,
                System::nanoTime,
                new ChunkTransportOptions(
                        Duration.ofMinutes(5),
                        Duration.ofMinutes(1),
                        Duration.ofMinutes(1),
                        hedgeAfter,
                        Set.of(),
                        true,
                        false));
    }

    private FileChunkStore files(int number, long reserveBytes) {
        try {
            return FileChunkStore.open(ChunkStoreOptions.of(root.resolve("n" + number), reserveBytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void slowReplicaIsNotWaitedForWhenAnotherIsQuick() throws Exception {
        ChunkPlacement placement = nodes.placement(1, 1, 2);
        write(placement);
        transport = transport(Duration.ofMillis(10));
        assertArrayEquals(bytes, read(placement));
        assertTrue(reported.isEmpty());
    }

    /** More than the budget for hedged requests allows. */
    @Test
    void anIdleReplicaTakesTheReadsThatWaitForABusyOne() throws Exception {
        ChunkPlacement placement = nodes.placement(1, 1, 2);
        write(placement);
        transport = transport(Duration.ofMillis(10));
        List<CompletableFuture<Void>> reads = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            reads.add(transport.read(placement, 4096 * i, ByteBuffer.allocateDirect(4096)));
        }
        for (CompletableFuture<Void> read : reads) {
            read.get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void byteFlippedOnDiskIsFoundAndAnotherReplicaRead() throws Exception {
        ((GatedChunkStore) nodes.store(1)).open();
        ChunkPlacement placement = nodes.placement(1, 1, 2);
        write(placement);
        Path file = chunkFile("n1");
        byte[] stored = Files.readAllBytes(file);
        stored[500_000] ^= 1;
        Files.write(file, stored);
        assertArrayEquals(bytes, read(placement));
        assertEquals("1 1 false", reported.poll(5, TimeUnit.SECONDS));
    }

    @Test
    void fullNodeOfAChainIsNamedWithEnospc() throws Exception {
        ChunkUpload upload = transport.open(nodes.placement(1, 1, 3));
        ExecutionException failure = assertThrows(ExecutionException.class, () -> {
            try {
                upload.append(ByteBuffer.wrap(bytes));
            } finally {
                upload.seal(false).get(60, TimeUnit.SECONDS);
            }
        });
        ChunkUploadException full = assertInstanceOf(ChunkUploadException.class, failure.getCause());
        assertEquals(Errno.ENOSPC, full.errno());
        assertEquals(new NodeId(3), full.failedNode().orElseThrow());
    }

    /** The preceding node in the chain reports the failure before the client's own timeout. */
    @Test
    void theNodeWhoseDiskHangsIsTheOneThatIsNamed() throws Exception {
        ((GatedChunkStore) nodes.store(1)).holdWrites();
        ChunkUpload upload = transport.open(
                nodes.placement(1, 2, 1),
                0,
                ChunkTransportOptions.defaults(Set.of(), /* readsHostFiles= */ false)
                        .stallTimeout());
        upload.append(ByteBuffer.wrap(bytes));
        ExecutionException failure =
                assertThrows(ExecutionException.class, () -> upload.seal(true).get(40, TimeUnit.SECONDS));
        ChunkUploadException stalled = assertInstanceOf(ChunkUploadException.class, failure.getCause());
        assertEquals(Errno.ETIMEDOUT, stalled.errno());
        assertEquals(new NodeId(1), stalled.failedNode().orElseThrow());
    }

    @Test
    void syncedChunkSurvivesReopeningTheStore() throws Exception {
        ChunkPlacement placement = nodes.placement(1, 2);
        write(placement);
        for (ChunkReplica replica : placement.replicas()) {
            transport.sync(replica, List.of(placement)).get(60, TimeUnit.SECONDS);
        }
        try (FileChunkStore again = files(2, 0)) {
            assertEquals(CHUNK_BYTES, again.length(placement.chunk()));
        }
    }

    private void write(ChunkPlacement placement) throws Exception {
        ChunkUpload upload = transport.open(placement);
        upload.append(ByteBuffer.wrap(bytes));
        upload.seal(false).get(60, TimeUnit.SECONDS);
    }

    private byte[] read(ChunkPlacement placement) throws Exception {
        ByteBuffer target = ByteBuffer.allocateDirect(CHUNK_BYTES);
        transport.read(placement, 0, target).get(60, TimeUnit.SECONDS);
        byte[] result = new byte[CHUNK_BYTES];
        target.get(result);
        return result;
    }

    private Path chunkFile(String node) {
        return LiveFiles.withSuffix(root.resolve(node), ".chunk").getFirst();
    }
}
