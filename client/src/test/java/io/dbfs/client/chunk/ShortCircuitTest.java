package io.dbfs.client.chunk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.cluster.chunk.ChunkServiceOptions;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.cluster.chunk.store.ChunkStoreOptions;
import io.dbfs.cluster.chunk.store.FileChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.common.buffer.DirectIo;
import io.dbfs.natives.ProcessUser;
import io.dbfs.natives.UnixListener;
import io.dbfs.proto.DescriptorSocket;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.testing.LiveFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Short-circuit local reads. */
final class ShortCircuitTest {
    private static final int BLOCK = BlockChecksums.BLOCK_BYTES;
    private static final int CHUNK_BYTES = 20 * BLOCK + 1234;
    private static final ChunkId ID = new ChunkId(77);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    /** A hedged request that finishes first cancels the read of the replica that a test has damaged. */
    private static final Duration NO_HEDGING = Duration.ofDays(1);

    @TempDir
    Path root;

    private final BlockingQueue<String> reported = new LinkedBlockingQueue<>();
    private final byte[] bytes = new byte[CHUNK_BYTES];
    private ChunkNodes nodes;
    private WireChunkTransport transport;

    @BeforeEach
    void start() throws Exception {
        nodes = new ChunkNodes(2, this::files, ChunkServiceOptions.defaults());
        transport = transport(true);
        new SplittableRandom(5).nextBytes(bytes);
        ChunkUpload upload = transport.open(nodes.placement(ID.value(), 1, 2));
        upload.append(ByteBuffer.wrap(bytes));
        upload.seal(true).get(60, TimeUnit.SECONDS);
    }

    private WireChunkTransport transport(boolean readsHostFiles) {
        return new WireChunkTransport(
                nodes.channels,
                (chunk, node, missing) -> reported.add(chunk.chunk().value() + " " + node + " " + missing),
                nodes.timer,
                System::nanoTime,
                new ChunkTransportOptions(TIMEOUT, TIMEOUT, TIMEOUT, NO_HEDGING, Set.of(), true, readsHostFiles));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void everyRangeReadsBackWhoeverReadsTheFile() throws Exception {
        awaitOpenFile();
        assertRanges();
        transport = transport(false);
        assertRanges();
        assertEquals(0, transport.openFiles());
    }

    private void assertRanges() throws Exception {
        for (int from : new int[] {0, 1, BLOCK, 3 * BLOCK, 20 * BLOCK, CHUNK_BYTES - 1}) {
            for (int length : new int[] {1, BLOCK, 5 * BLOCK, CHUNK_BYTES - from}) {
                if (from + length <= CHUNK_BYTES) {
                    assertRead(from, length, 1, 2);
                }
            }
        }
    }

    @Test
    void smallReadsOfAFileOnThisHostTakeNoOtherThread() throws Exception {
        awaitOpenFile();
        for (int from : new int[] {0, 1, 4095, 4096, 3 * BLOCK - 7, CHUNK_BYTES - 4096}) {
            for (int length : new int[] {1, 4096, 2 * BLOCK}) {
                int count = Math.min(length, CHUNK_BYTES - from);
                ByteBuffer target = ByteBuffer.allocateDirect(count);
                assertTrue(transport.readLocal(nodes.placement(ID.value(), 1), from, target), from + " " + length);
                byte[] found = new byte[count];
                target.get(found);
                assertArrayEquals(Arrays.copyOfRange(bytes, from, from + count), found, from + " " + length);
            }
        }
        // Beyond the end, and where the chunk has no replica on this host.
        ByteBuffer two = ByteBuffer.allocateDirect(2);
        assertFalse(transport.readLocal(nodes.placement(ID.value(), 1), CHUNK_BYTES - 1, two));
        assertFalse(transport.readLocal(nodes.placement(ID.value(), 2), 0, two));
    }

    @Test
    void theLargestChunkIsReadLikeOthers() throws Exception {
        ChunkPlacement chunk = nodes.placement(ID.value() + 1, 1);
        ChunkUpload upload = transport.open(chunk);
        for (int at = 0; at < ChunkStore.MAX_CHUNK_BYTES; at += 1 << 20) {
            upload.append(ByteBuffer.allocate(1 << 20).put(0, (byte) (at >> 20)));
        }
        upload.seal(true).get(60, TimeUnit.SECONDS);
        awaitOpenFile();
        ByteBuffer target = ByteBuffer.allocateDirect(4096);
        assertTrue(transport.readLocal(chunk, 63 << 20, target));
        assertEquals(63, target.get(0));
    }

    @Test
    void anOpenFileIsReadThoughItsNodeIsGone() throws Exception {
        awaitOpenFile();
        nodes.stop(1);
        nodes.service(1).close();
        assertRead(BLOCK, BLOCK, 1);
        assertRead(0, CHUNK_BYTES, 1);
    }

    @Test
    void aFileThatCannotBeOpenedAnyMoreIsAskedForOverTheNetwork() throws Exception {
        awaitOpenFile();
        nodes.service(1).close();
        transport.close();
        transport = transport(true);
        assertRead(0, CHUNK_BYTES, 1);
        assertEquals(0, transport.openFiles());
    }

    @Test
    void aChunkThatIsGoneIsReported() throws Exception {
        awaitOpenFile();
        transport.close();
        transport = transport(true);
        nodes.store(1).delete(ID);
        assertRead(0, CHUNK_BYTES, 1, 2);
        assertEquals("77 1 true", reported.poll(5, TimeUnit.SECONDS));
    }

    @Test
    void aDamagedFileIsReportedAndNotServed() throws Exception {
        awaitOpenFile();
        try (FileChannel file = FileChannel.open(file(1), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(10), 3 * BLOCK + 5);
        }
        assertRead(0, CHUNK_BYTES, 1, 2);
        assertEquals("77 1 false", reported.poll(5, TimeUnit.SECONDS));
    }

    @Test
    void whoeverElseListensUnderANodesNameIsNotAsked() throws Exception {
        String name = "dbfs-test-" + UUID.randomUUID();
        UnixListener impostor = UnixListener.bind(name);
        try (impostor) {
            DescriptorSocket address = DescriptorSocket.newBuilder()
                    .setName(name)
                    .setUid(ProcessUser.id() + 1)
                    .build();
            DescriptorClient client = new DescriptorClient(address);
            IOException refused = assertThrows(IOException.class, () -> client.open(new NodeId(1), ID, false));
            assertTrue(String.valueOf(refused.getMessage()).contains("another user"), refused.getMessage());
        }
    }

    /** A node announces its socket only after it has started, which may be some reads later. */
    private void awaitOpenFile() throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (transport.openFiles() == 0) {
            assertTrue(System.nanoTime() < end, "no file was passed on");
            assertRead(0, BLOCK, 1);
        }
    }

    private Path file(int number) {
        return LiveFiles.withSuffix(root.resolve("n" + number), ".chunk").getFirst();
    }

    private void assertRead(int from, int length, int... numbers) throws Exception {
        ByteBuffer target = DirectIo.allocate((length + BLOCK - 1) / BLOCK * BLOCK, 1)
                .get(0)
                .limit(length);
        transport.read(nodes.placement(ID.value(), numbers), from, target).get(60, TimeUnit.SECONDS);
        byte[] found = new byte[length];
        target.get(found);
        assertArrayEquals(Arrays.copyOfRange(bytes, from, from + length), found, from + " " + length);
    }

    private ChunkStore files(int number) {
        try {
            return FileChunkStore.open(ChunkStoreOptions.of(root.resolve("n" + number), 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
