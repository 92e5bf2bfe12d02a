package io.dbfs.client.contents;

import io.dbfs.client.chunk.ChunkUpload;
import io.dbfs.client.chunk.ChunkUploadException;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.model.RewrittenChunks;
import io.dbfs.client.model.StoredChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores chunks of a file again, durably and on other nodes, and replaces them in the file's extents. The file's version does not
 * change, because its bytes are the same. Blocks.
 */
final class ChunkRewriter {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkRewriter.class);
    private static final int SLICE_BYTES = 1 << 20;

    private final InodeId inode;
    private final HomeCluster home;
    private final Set<NodeId> avoided = new HashSet<>();
    private int attempt;

    ChunkRewriter(InodeId inode, HomeCluster home) {
        this.inode = inode;
        this.home = home;
    }

    /**
     * Rewrites chunks, reading each from one of its nodes.
     *
     * @param referenced the extents that refer to them
     * @param unresponsive unresponsive nodes, which are avoided for reads and writes if there are others
     * @return the chunks that were replaced
     * @throws FsException when the cluster refuses or does not reply
     */
    Set<ChunkId> rewrite(List<ChunkPlacement> chunks, ReferencedChunks referenced, Set<NodeId> unresponsive)
            throws InterruptedException {
        if (chunks.isEmpty()) {
            return Set.of();
        }
        Set<NodeId> avoid = new HashSet<>(unresponsive);
        avoid.addAll(avoided);
        Duration limit = home.stalls().uploadLimit(attempt++);
        Map<ChunkId, CompletableFuture<StoredChunk>> uploads = new LinkedHashMap<>();
        read(chunks.stream().map(chunk -> without(chunk, unresponsive)).toList(), referenced)
                .forEach((chunk, bytes) -> {
                    ChunkPlacement target = home.placements().take(bytes.capacity(), avoid);
                    uploads.put(chunk, send(home.transport().open(target, bytes.capacity(), limit), bytes));
                });
        Map<ChunkId, StoredChunk> stored = new HashMap<>();
        for (Map.Entry<ChunkId, CompletableFuture<StoredChunk>> upload : uploads.entrySet()) {
            try {
                stored.put(
                        upload.getKey(),
                        upload.getValue().get(home.deadline().remaining().toNanos(), TimeUnit.NANOSECONDS));
            } catch (ExecutionException | TimeoutException e) {
                failed(upload.getKey(), e.getCause() == null ? e : e.getCause());
            }
        }
        if (!stored.isEmpty()) {
            home.contents()
                    .rewrite(new RewrittenChunks(
                            inode, referenced.attributes().version(), naming(stored.keySet(), referenced), stored));
            LOG.info("{} chunks of {} were stored again, avoiding nodes {}", stored.size(), inode, avoid);
            attempt = 0;
        }
        return stored.keySet();
    }

    private Map<ChunkId, ByteBuffer> read(List<ChunkPlacement> chunks, ReferencedChunks referenced)
            throws InterruptedException {
        Map<ChunkId, ByteBuffer> buffers = new LinkedHashMap<>();
        Map<ChunkId, CompletableFuture<Void>> reads = new LinkedHashMap<>();
        for (ChunkPlacement chunk : chunks) {
            ByteBuffer buffer = ByteBuffer.allocateDirect(referenced.lengths().getOrDefault(chunk.chunk(), 0));
            buffers.put(chunk.chunk(), buffer);
            reads.put(chunk.chunk(), home.transport().read(chunk, 0, buffer));
        }
        for (Map.Entry<ChunkId, CompletableFuture<Void>> read : reads.entrySet()) {
            try {
                read.getValue().get(home.deadline().remaining().toNanos(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException | TimeoutException e) {
                LOG.warn("reading chunk {} to store it again failed: {}", read.getKey(), e.getMessage());
                buffers.remove(read.getKey());
            }
        }
        return buffers;
    }

    private static CompletableFuture<StoredChunk> send(ChunkUpload upload, ByteBuffer bytes) {
        try {
            for (int from = 0; from < bytes.capacity(); from += SLICE_BYTES) {
                upload.append(bytes.slice(from, Math.min(SLICE_BYTES, bytes.capacity() - from)));
            }
            return upload.seal(/* sync= */ true);
        } catch (ChunkUploadException e) {
            upload.cancel();
            return CompletableFuture.failedFuture(e);
        }
    }

    private void failed(ChunkId chunk, Throwable failure) {
        LOG.warn("storing chunk {} of {} again failed: {}", chunk, inode, failure.getMessage());
        if (failure instanceof ChunkUploadException broken) {
            broken.failedNode().ifPresent(node -> {
                avoided.add(node);
                home.placements().discard(node, broken.errno() == Errno.ETIMEDOUT);
            });
        }
    }

    private static List<Extent> naming(Set<ChunkId> chunks, ReferencedChunks referenced) {
        return referenced.extents().stream()
                .filter(extent -> names(extent.source(), chunks))
                .toList();
    }

    private static boolean names(ExtentSource source, Set<ChunkId> chunks) {
        return (source instanceof ExtentSource.Stored stored
                        && chunks.contains(stored.chunk().chunk()))
                || (source instanceof ExtentSource.Lost lost && chunks.contains(lost.chunk()));
    }

    /** The placement without avoided nodes; unchanged if none would be left. */
    private static ChunkPlacement without(ChunkPlacement chunk, Set<NodeId> avoid) {
        List<ChunkReplica> left = chunk.replicas().stream()
                .filter(replica -> !avoid.contains(replica.node()))
                .toList();
        return left.isEmpty() ? chunk : chunk.on(left);
    }
}
