package io.dbfs.client.codec;

import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.RewrittenChunks;
import io.dbfs.client.model.ShardLayout;
import io.dbfs.client.model.StoredChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.NodeId;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.GetExtentsReply;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.OpenReply;
import io.dbfs.proto.RewriteExtents;
import io.dbfs.proto.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Converts extents and the chunks they refer to. Does not copy inline bytes. */
final class ExtentCodec {
    private ExtentCodec() {}

    static FileExtents extents(OpenReply reply) {
        List<Extent> extents = extents(reply.getExtentsList(), reply.getChunksList(), reply.getNodesList());
        long end = extents.isEmpty() ? 0 : extents.get(extents.size() - 1).end();
        return new FileExtents(
                InodeCodec.contents(reply.getAttributes()), extents, reply.getComplete() ? Long.MAX_VALUE : end, 0);
    }

    static FileExtents extents(GetExtentsReply reply) {
        return new FileExtents(
                InodeCodec.contents(reply.getAttributes()),
                extents(reply.getExtentsList(), reply.getChunksList(), reply.getNodesList()),
                reply.getCompleteTo(),
                reply.getMinReplicas());
    }

    static List<Extent> extents(List<io.dbfs.proto.Extent> extents, List<ChunkInfo> chunks, List<NodeAddress> nodes) {
        Map<Long, ExtentSource> sources = sources(chunks, nodes);
        List<Extent> translated = new ArrayList<>(extents.size());
        for (io.dbfs.proto.Extent extent : extents) {
            translated.add(new Extent(
                    extent.getOffset(), Integer.toUnsignedLong(extent.getLength()), source(extent, sources)));
        }
        return translated;
    }

    private static ExtentSource source(io.dbfs.proto.Extent extent, Map<Long, ExtentSource> chunks) {
        return switch (extent.getSourceCase()) {
            case INLINE ->
                new ExtentSource.Inline(
                        extent.getInline().asReadOnlyByteBuffer().slice(), 0);
            case CHUNK -> {
                long id = extent.getChunk().getChunkId();
                ExtentSource chunk = chunks.get(id);
                yield (chunk == null ? new ExtentSource.Lost(new ChunkId(id), 0, 0) : chunk)
                        .skip(extent.getChunk().getChunkOffset());
            }
            case HOLE, SOURCE_NOT_SET -> ExtentSource.Hole.INSTANCE;
        };
    }

    /** Maps each chunk id to the whole chunk, or to a lost one when none of its nodes is known. */
    private static Map<Long, ExtentSource> sources(List<ChunkInfo> chunks, List<NodeAddress> nodes) {
        Map<Integer, ChunkReplica> replicas = new HashMap<>();
        nodes.forEach(node -> replicas.put(node.getNodeId(), PlacementCodec.replica(node)));
        Map<Long, ExtentSource> sources = new HashMap<>();
        for (ChunkInfo chunk : chunks) {
            ChunkId id = new ChunkId(chunk.getId());
            List<ChunkReplica> holders = chunk.getReplicasList().stream()
                    .map(replicas::get)
                    .filter(Objects::nonNull)
                    .toList();
            sources.put(
                    chunk.getId(),
                    holders.isEmpty()
                            ? new ExtentSource.Lost(id, chunk.getLength(), 0)
                            : new ExtentSource.Stored(
                                    new ChunkPlacement(
                                            id,
                                            holders,
                                            PlacementCodec.capability(chunk.getCapability()),
                                            chunk.getDeadReplica(),
                                            Set.copyOf(chunk.getSlowReplicasList().stream()
                                                    .map(NodeId::new)
                                                    .toList()),
                                            layout(chunk, replicas)),
                                    chunk.getLength(),
                                    0));
        }
        return sources;
    }

    private static ShardLayout layout(ChunkInfo chunk, Map<Integer, ChunkReplica> nodes) {
        if (!chunk.hasStripe()) {
            return ShardLayout.NONE;
        }
        ErasureShape shape = ErasureShape.of(chunk.getStripe());
        Map<Integer, ChunkPlacement> shards = new HashMap<>();
        for (Shard shard : chunk.getStripe().getShardsList()) {
            ChunkReplica node = nodes.get(shard.getNodeId());
            if (node != null && shard.getIndex() < shape.data() && !shard.getDamaged() && !shard.getUnreachable()) {
                shards.putIfAbsent(
                        shard.getIndex(),
                        new ChunkPlacement(
                                new ChunkId(shard.getId()),
                                List.of(node),
                                PlacementCodec.capability(shard.getCapability())));
            }
        }
        return new ShardLayout(shape.shardBytes(chunk.getLength()), Map.copyOf(shards));
    }

    /** Converts an extent of a commit. */
    static io.dbfs.proto.Extent toProto(Extent extent) {
        io.dbfs.proto.Extent.Builder translated =
                io.dbfs.proto.Extent.newBuilder().setOffset(extent.offset()).setLength((int) extent.length());
        ExtentSource source = extent.source();
        switch (source) {
            case ExtentSource.Inline inline ->
                translated.setInline(
                        UnsafeByteOperations.unsafeWrap(inline.bytes().slice(inline.from(), (int) extent.length())));
            case ExtentSource.Stored stored ->
                translated.setChunk(slice(stored.chunk().chunk(), stored.from()));
            case ExtentSource.Hole _ -> translated.setHole(true);
            default ->
                throw new IllegalArgumentException(
                        "extent to commit: " + extent + " (expected: bytes, a chunk or a hole)");
        }
        return translated.build();
    }

    private static ChunkSlice slice(ChunkId chunk, int from) {
        return ChunkSlice.newBuilder()
                .setChunkId(chunk.value())
                .setChunkOffset(from)
                .build();
    }

    static ChunkInfo toProto(StoredChunk chunk) {
        ChunkInfo.Builder info = ChunkInfo.newBuilder()
                .setId(chunk.chunk().value())
                .setLength(chunk.length())
                .setChecksum(chunk.checksum())
                .setCapability(PlacementCodec.bytes(chunk.capability()));
        chunk.replicas().forEach(node -> info.addReplicas(node.value()));
        return info.build();
    }

    static RewriteExtents.Builder toProto(RewrittenChunks chunks) {
        RewriteExtents.Builder rewrite =
                RewriteExtents.newBuilder().setInode(chunks.inode().value()).setVersion(chunks.version());
        chunks.replacements().values().forEach(chunk -> rewrite.addNewChunks(toProto(chunk)));
        for (Extent extent : chunks.extents()) {
            if (extent.source() instanceof ExtentSource.Stored stored) {
                rewrite.addExtents(
                        renamed(extent, chunks.replacement(stored.chunk().chunk()), stored.from()));
            } else if (extent.source() instanceof ExtentSource.Lost lost) {
                rewrite.addExtents(renamed(extent, chunks.replacement(lost.chunk()), lost.from()));
            }
        }
        return rewrite;
    }

    private static io.dbfs.proto.Extent renamed(Extent extent, StoredChunk chunk, int from) {
        return io.dbfs.proto.Extent.newBuilder()
                .setOffset(extent.offset())
                .setLength((int) extent.length())
                .setChunk(slice(chunk.chunk(), from))
                .build();
    }
}
