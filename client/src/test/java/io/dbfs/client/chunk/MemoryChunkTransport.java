package io.dbfs.client.chunk;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** In-memory fake for tests of the layers above. Acts as if every node had every chunk. */
public final class MemoryChunkTransport implements ChunkTransport {
    private final ConcurrentMap<ChunkId, byte[]> chunks = new ConcurrentHashMap<>();
    private final Set<NodeId> broken = ConcurrentHashMap.newKeySet();
    private final ConcurrentMap<NodeId, CompletableFuture<Void>> silent = new ConcurrentHashMap<>();

    /** From now on uploads through this node fail; reads and syncs skip it. */
    public void breakNode(NodeId node) {
        broken.add(node);
    }

    /** Ends {@link #breakNode}. */
    public void mendNode(NodeId node) {
        broken.remove(node);
    }

    /** From now on the node replies to no sync, until {@link #wake}. */
    public void silence(NodeId node) {
        silent.put(node, new CompletableFuture<>());
    }

    /** Lets the node reply to pending syncs. */
    public void wake(NodeId node) {
        CompletableFuture<Void> waiting = silent.remove(node);
        if (waiting != null) {
            waiting.complete(null);
        }
    }

    /** Number of sealed chunks. */
    public int chunkCount() {
        return chunks.size();
    }

    @Override
    public ChunkUpload open(ChunkPlacement placement, int bytesMax, Duration stallTimeout) {
        return new MemoryChunkUpload(placement, broken, chunks);
    }

    @Override
    public CompletableFuture<Void> read(ChunkPlacement chunk, int offset, ByteBuffer target) {
        byte[] bytes = chunks.get(chunk.chunk());
        boolean reachable = chunk.replicas().stream().anyMatch(replica -> !broken.contains(replica.node()));
        if (bytes == null || !reachable || offset + target.remaining() > bytes.length) {
            return CompletableFuture.failedFuture(new FsException(Errno.EIO, "chunk " + chunk.chunk() + " unreadable"));
        }
        target.duplicate().put(bytes, offset, target.remaining());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> sync(ChunkReplica replica, Collection<ChunkPlacement> synced) {
        CompletableFuture<Void> answered = silent.getOrDefault(replica.node(), CompletableFuture.completedFuture(null));
        return answered.thenRun(() -> {
            if (broken.contains(replica.node())) {
                throw new FsException(Errno.ENOTCONN, "node was broken by the test");
            }
            if (!synced.stream().allMatch(chunk -> chunks.containsKey(chunk.chunk()))) {
                throw new FsException(Errno.ENOENT, "a chunk is not here");
            }
        });
    }

    @Override
    public void close() {
        chunks.clear();
    }
}
