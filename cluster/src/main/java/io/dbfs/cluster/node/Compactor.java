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
 * Compacts a file: rewrites its inline extents and the live data of sparse chunks into new chunks. The leader accepts a rewrite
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
                ChunkInfo unused = rewriting.next();
            }
        }
    }

    private void compact(CompactTask task, ParallelParts<ChunkInfo> rewriting) {
        InodeId inode = new InodeId(task.getInode());
        Set<Long> sparse = new HashSet<>(task.getSparseChunksList());
        @Nullable Packing packing = null;
        StorageClass storage = StorageClass.getDefaultInstance();
        long position = 0;
        boolean more = true;
        while (more) {
            GetExtentsReply page = extents(inode, position);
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
                    if (packing != null && !packing.fits(bytes)) {
                        begin(rewriting, inode, packing, storage);
                        packing = null;
                    }
                    if (packing == null) {
                        if (task.getBackground()) {
                            // Waits for what has been written so far; ChunkIo charges each chunk.
                            bandwidth.take(0);
                        }
                        packing = new Packing(
                                allocate(bytes.size(), storage),
                                page.getAttributes().getVersion());
                    }
                    packing.add(extent, bytes);
                }
            }
            more = page.getExtentsCount() > 0
                    && page.getCompleteTo() < page.getAttributes().getSize();
            position = page.getCompleteTo();
        }
        if (packing != null) {
            begin(rewriting, inode, packing, storage);
        }
    }

    private void begin(ParallelParts<ChunkInfo> rewriting, InodeId inode, Packing packing, StorageClass storage) {
        if (rewriting.isFull()) {
            ChunkInfo unused = rewriting.next();
        }
        rewriting.begin(() -> flush(inode, packing, storage));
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
    private ChunkInfo flush(InodeId inode, Packing packing, StorageClass storage) {
        ChunkInfo stored;
        RewriteExtents rewrite;
        try {
            stored = chunks.write(packing.placement(), packing.bytes());
            rewrite = packing.rewrite(inode, stored).toBuilder()
                    .setStorageClass(storage)
                    .build();
            leader.callOnce(MembersGrpc.getRewriteMethod(), rewrite);
        } catch (FsException failure) {
            abandon(packing.placement());
            throw failure;
        }
        LOG.debug(
                "rewrote {} extents of inode {}, {} bytes, into chunk {}",
                rewrite.getExtentsCount(),
                inode,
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

        /** Whether the data fits into a chunk of the largest size; the first extent always does. */
        boolean fits(ByteString piece) {
            return bytes.isEmpty()
                    || (extents.size() < EXTENTS_MAX && bytes.size() + piece.size() <= allocated.getChunkSizeBytes());
        }

        /** Adds the data of a range of the file. */
        void add(Extent range, ByteString piece) {
            extents.add(Extent.newBuilder()
                    .setOffset(range.getOffset())
                    .setLength(range.getLength())
                    .setChunk(ChunkSlice.newBuilder()
                            .setChunkId(placement().getChunkId())
                            .setChunkOffset(bytes.size()))
                    .build());
            bytes = bytes.concat(piece);
        }

        Placement placement() {
            return allocated.getPlacements(0);
        }

        byte[] bytes() {
            return bytes.toByteArray();
        }

        /** The rewrite to send to the leader once the chunk is stored. */
        RewriteExtents rewrite(InodeId inode, ChunkInfo stored) {
            return RewriteExtents.newBuilder()
                    .setInode(inode.value())
                    .setVersion(version)
                    .addNewChunks(stored)
                    .addAllExtents(extents)
                    .build();
        }
    }
}
