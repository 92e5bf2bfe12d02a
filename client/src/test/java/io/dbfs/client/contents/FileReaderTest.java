package io.dbfs.client.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.model.FileExtents;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.testing.Await;
import io.dbfs.testing.Concurrently;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class FileReaderTest {
    private static final InodeId INODE = new InodeId(7);
    private static final int LONG = 256 << 10;
    private static final int SHORT = 40 << 10;

    private final List<Integer> requestedLengths = new CopyOnWriteArrayList<>();
    private final Queue<CompletableFuture<Void>> replies = new ConcurrentLinkedQueue<>();
    private final ChunkTransport node = (ChunkTransport) Proxy.newProxyInstance(
            ChunkTransport.class.getClassLoader(),
            new Class<?>[] {ChunkTransport.class},
            (proxy, method, arguments) -> method.getName().equals("read") ? request((ByteBuffer) arguments[2]) : false);

    private CompletableFuture<Void> request(ByteBuffer target) {
        requestedLengths.add(target.remaining());
        return replies.isEmpty() ? CompletableFuture.completedFuture(null) : replies.remove();
    }

    private static Extent extent(long offset, int length) {
        ChunkPlacement chunk =
                new ChunkPlacement(new ChunkId(offset + 1), List.of(new ChunkReplica(new NodeId(1), "node:1")));
        return new Extent(offset, length, new ExtentSource.Stored(chunk, 1 << 20, 0));
    }

    /** Reads the start of a file that consists of these extents. */
    @SuppressWarnings("NullAway") // A read without read-ahead uses none of the omitted collaborators.
    private int read(int length, Extent... extents) {
        long size = extents[extents.length - 1].end();
        FileExtents map = new FileExtents(
                new ContentsAttributes(INODE, true, size, 1, 1, 0, 0, 0, size, 0, InodeFlags.NONE),
                List.of(extents),
                Long.MAX_VALUE,
                0);
        HomeCluster home = new HomeCluster(
                new ClusterId(1), null, node, null, null, null, Duration.ofMinutes(1), System::nanoTime);
        FileState file = new FileState(
                INODE,
                home,
                new UnseenErrors(KeptStore.NONE).of(INODE),
                HeapBudget.ofProcess(),
                null,
                null,
                null,
                null,
                TimeSource.SYSTEM,
                KeptStore.NONE);
        file.opened(map);
        ReaderFactory readers =
                new ReaderFactory(new BlockCache(4 << 20), null, 0, new ReadSources(), inode -> {}, System::nanoTime);
        return readers.reader(INODE, file, home, (inode, offset, bytes, extentsMax) -> map)
                .read(0, ByteBuffer.allocate(length), readers.readAhead(home));
    }

    @Test
    void aFailedPartLeavesNoRequestThatStillWritesToTheBuffer() {
        CompletableFuture<Void> slow = new CompletableFuture<>();
        replies.add(slow);
        replies.add(CompletableFuture.failedFuture(new FsException(Errno.EIO)));

        CompletableFuture<Integer> read =
                Concurrently.supply(() -> read(LONG + SHORT, extent(0, LONG), extent(LONG, SHORT)));
        Await.until("the read waits or ends", () -> slow.getNumberOfDependents() > 0 || read.isDone());

        assertFalse(read.isDone());
        assertEquals(List.of(LONG, BlockCache.BLOCK_BYTES), requestedLengths);
        slow.complete(null);
        assertEquals(LONG + SHORT, read.join());
    }
}
