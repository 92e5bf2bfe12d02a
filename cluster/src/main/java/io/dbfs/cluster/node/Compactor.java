package io.dbfs.cluster.node;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.chunk.BackgroundBandwidth;
import io.dbfs.cluster.chunk.ChunkIo;
import io.dbfs.cluster.task.ParallelParts;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.proto.AbandonChunksRequest;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CompactTask;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.Extent;
import io.dbfs.proto.GetExtentsReply;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.Placement;
import io.dbfs.proto.RewriteExtents;
import io.dbfs.proto.StorageClass;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts a file: rewrites its inline extents and the live data of sparse or short chunks into new chunks. The leader accepts a rewrite
 * only for ranges that have not been written since they were read, so writers are never blocked. Several threads rewrite the parts of a
 * file. Blocks; one file at a time.
 */
final class Compactor {
    private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

    private final GroupCalls leader;
    private final ChunkIo chunks;
    private final BackgroundBandwidth bandwidth;
    private final Executor threads;

    /** {@code threads}: rewrite parts of files. */
    Compactor(GroupCalls leader, ChunkIo chunks, BackgroundBandwidth bandwidth, Executor threads) {
        this.bandwidth = bandwidth;
        this.threads = threads;
        this.leader = leader;
        this.chunks = chunks;
    }

    /**
     * Rewrites one file.
     *
     * @throws io.dbfs.common.FsException if the leader or nodes fail; completed rewrites are kept
     */
    void compact(CompactTask task) {
        try (ParallelParts<ChunkInfo> rewriting = new ParallelParts<>(threads)) {
            compact(task, rewriting);
            while (!rewriting.isEmpty()) {
                var _ = rewriting.next();
            }
        }
    }

    private void compact(CompactTask task, ParallelParts<ChunkInfo> rewriting) {
        Set<Long> sparse = new HashSet<>(task.getSparseChunksList());
        @Nullable Packing packing = null;
        StorageClass storage = StorageClass.getDefaultInstance();
        long position = 0;
        boolean more = true;
        while (more) {
            GetExtentsReply page = extents(new InodeId(task.getInode()), position);
            if (position == 0) {
                storage = page.getAttributes().getStorageClass();
            }
            List<Extent> scattered = page.getExtentsList().stream()
                    .filter(extent -> extent.hasInline()
                            || sparse.contains(extent.getChunk().getChunkId()))
                    .toList();
            Iterator<Supplier<ByteString>> following = reads(page, scattered);
            try (ParallelParts<ByteString> reading = new ParallelParts<>(threads)) {
                for (Extent extent : scattered) {
                    ByteString bytes = reading.next(following);
                    for (int done = 0; done < bytes.size(); ) {
                        if (packing == null) {
                            packing = newPacking(task, bytes.size() - done, page, storage);
                        }
                        done += packing.add(extent.getOffset() + done, bytes.substring(done));
                        if (packing.isFull()) {
                            begin(rewriting, task, packing, storage);
                            packing = null;
                        }
                    }
                }
            }
            more = page.getExtentsCount() > 0
                    && page.getCompleteTo() < page.getAttributes().getSize();
            position = page.getCompleteTo();
        }
        if (packing != null) {
            begin(rewriting, task, packing, storage);
        }
    }

    private Packing newPacking(CompactTask task, int bytes, GetExtentsReply page, StorageClass storage) {
        if (task.getBackground()) {
            // Waits for what has been written so far; ChunkIo charges each chunk.
            bandwidth.take(0);
        }
        return new Packing(allocate(bytes, storage), page.getAttributes().getVersion());
    }

    private void begin(ParallelParts<ChunkInfo> rewriting, CompactTask task, Packing packing, StorageClass storage) {
        if (rewriting.isFull()) {
            var _ = rewriting.next();
        }
        rewriting.begin(() -> flush(task, packing, storage));
    }

    private Iterator<Supplier<ByteString>> reads(GetExtentsReply page, List<Extent> extents) {
        Map<Long, ChunkInfo> known =
                page.getChunksList().stream().collect(Collectors.toMap(ChunkInfo::getId, Function.identity()));
        return extents.stream()
                .<Supplier<ByteString>>map(extent -> () -> bytes(extent, known, page))
                .iterator();
    }

    private GetExtentsReply extents(InodeId inode, long position) {
        GetExtentsRequest request = GetExtentsRequest.newBuilder()
                .setInode(inode.value())
                .setOffset(position)
                .setLength(Long.MAX_VALUE - position)
                .setFromMirror(true)
                .build();
        return leader.callOnce(ContentsGrpc.getGetExtentsMethod(), request);
    }

    private ByteString bytes(Extent extent, Map<Long, ChunkInfo> known, GetExtentsReply page) {
        if (extent.hasInline()) {
            return extent.getInline();
        }
        ChunkSlice slice = extent.getChunk();
        return chunks.read(
                Objects.requireNonNull(known.get(slice.getChunkId()), "chunk of an extent"),
                slice.getChunkOffset(),
                extent.getLength(),
                page.getNodesList());
    }

    /**
     * Abandons a chunk whose rewrite failed, for example because the file was deleted. If the rewrite was committed after all,
     * the leader keeps the chunk.
     */
    private void abandon(Placement placement) {
        ChunkInfo.Builder chunk = ChunkInfo.newBuilder().setId(placement.getChunkId());
        placement.getChainList().forEach(node -> chunk.addReplicas(node.getNodeId()));
        AbandonChunksRequest request =
                AbandonChunksRequest.newBuilder().addChunks(chunk).build();
        try {
            leader.callOnce(ContentsGrpc.getAbandonChunksMethod(), request);
        } catch (FsException failure) {
            LOG.info(
                    "chunk {} is left for the chunk audit to delete: {}",
                    new ChunkId(placement.getChunkId()),
                    failure.getMessage());
        }
    }

    private AllocateReply allocate(int bytes, StorageClass storage) {
        AllocateReply reply = leader.callOnce(
                ContentsGrpc.getAllocateMethod(),
                AllocateRequest.newBuilder()
                        .setCount(1)
                        .setBytes(bytes)
                        .setStorageClass(storage)
                        .build());
        if (reply.getPlacementsCount() == 0) {
            throw new FsException(Errno.ENOSPC, "not enough space to rewrite files");
        }
        return reply;
    }

    /** Stores a chunk and puts it in the place of the data that it holds. */
    private ChunkInfo flush(CompactTask task, Packing packing, StorageClass storage) {
        ChunkInfo stored;
        RewriteExtents rewrite;
        try {
            stored = chunks.write(packing.placement(), packing.bytes());
            rewrite = packing.rewrite(task, stored).setStorageClass(storage).build();
            leader.callOnce(MembersGrpc.getRewriteMethod(), rewrite);
        } catch (FsException failure) {
            abandon(packing.placement());
            throw failure;
        }
        LOG.debug(
                "rewrote {} extents of inode {}, {} bytes, into chunk {}",
                rewrite.getExtentsCount(),
                task.getInode(),
                stored.getLength(),
                new ChunkId(stored.getId()));
        return stored;
    }

    /** Data of several extents of one file, concatenated into a new chunk. */
    private static final class Packing {
        /** One command rewrites all extents of the chunk, and delays other commits while it is applied. */
        private static final int EXTENTS_MAX = 8192;

        private final AllocateReply allocated;
        private final long version;
        private final List<Extent> extents = new ArrayList<>();
        private ByteString bytes = ByteString.EMPTY;

        /** {@code version}: the file's version when the first extent was read. */
        Packing(AllocateReply allocated, long version) {
            this.allocated = allocated;
            this.version = version;
        }

        boolean isFull() {
            return extents.size() == EXTENTS_MAX || bytes.size() == allocated.getChunkSizeBytes();
        }

        /** Adds as much of a range of the file as fits, and returns its length. Full chunks need the least padding as shards. */
        int add(long offset, ByteString range) {
            ByteString piece = range.substring(0, Math.min(range.size(), allocated.getChunkSizeBytes() - bytes.size()));
            extents.add(Extent.newBuilder()
                    .setOffset(offset)
                    .setLength(piece.size())
                    .setChunk(ChunkSlice.newBuilder()
                            .setChunkId(placement().getChunkId())
                            .setChunkOffset(bytes.size()))
                    .build());
            bytes = bytes.concat(piece);
            return piece.size();
        }

        Placement placement() {
            return allocated.getPlacements(0);
        }

        byte[] bytes() {
            return bytes.toByteArray();
        }

        /** The rewrite to send to the leader once the chunk is stored. */
        RewriteExtents.Builder rewrite(CompactTask task, ChunkInfo stored) {
            RewriteExtents.Builder rewrite = RewriteExtents.newBuilder()
                    .setInode(task.getInode())
                    .setVersion(version)
                    .addNewChunks(stored)
                    .addAllExtents(extents);
            return task.hasMerge() ? rewrite.setMerge(task.getMerge()) : rewrite;
        }
    }
}
