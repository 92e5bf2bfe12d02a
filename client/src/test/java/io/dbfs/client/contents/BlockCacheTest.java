package io.dbfs.client.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The node replies only when it has the requests for all three blocks of a read. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class BlockCacheTest {
    private static final int BLOCKS = 3;
    private static final int LENGTH = 100 << 10;
    private static final ExtentSource.Stored SLICE = new ExtentSource.Stored(
            new ChunkPlacement(new ChunkId(1), List.of(new ChunkReplica(new NodeId(1), "node:1"))), 1 << 20, 60_000);

    private final BlockCache cache = new BlockCache(4 << 20);
    private final List<CompletableFuture<Void>> requests = new ArrayList<>();
    private final ChunkTransport node = (ChunkTransport) Proxy.newProxyInstance(
            ChunkTransport.class.getClassLoader(),
            new Class<?>[] {ChunkTransport.class},
            (proxy, method, arguments) -> request());
    private boolean fails;

    private CompletableFuture<Void> request() {
        CompletableFuture<Void> reply = new CompletableFuture<>();
        requests.add(reply);
        if (fails) {
            reply.completeExceptionally(new FsException(Errno.EIO));
        } else if (requests.size() % BLOCKS == 0) {
            requests.forEach(request -> request.complete(null));
        }
        return reply;
    }

    private void read() {
        cache.read(new ClusterId(1), node, SLICE, LENGTH, ByteBuffer.allocate(LENGTH));
    }

    @Test
    void anUnalignedReadTakesOneRoundTripAndIsCached() {
        read();
        read();

        assertEquals(BLOCKS, requests.size());
    }

    @Test
    void noFailedBlockRemainsInTheCache() {
        fails = true;
        assertThrows(FsException.class, this::read);
        fails = false;

        read();

        assertEquals(2 * BLOCKS, requests.size());
    }
}
