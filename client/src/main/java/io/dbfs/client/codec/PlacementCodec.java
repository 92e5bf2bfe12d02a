package io.dbfs.client.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.PlacementOffer;
import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Placement;
import java.time.Duration;

/** Converts placements of chunks. */
public final class PlacementCodec {
    private PlacementCodec() {}

    static PlacementOffer offer(AllocateReply reply) {
        return new PlacementOffer(
                reply.getPlacementsList().stream()
                        .map(placement -> place(placement, reply.getChunkSizeBytes()))
                        .toList(),
                reply.getChunkSizeBytes(),
                reply.getMinReplicas(),
                Duration.ofMillis(reply.getValidMillis()),
                Duration.ofMillis(reply.getRetryMillis()));
    }

    public static PlacementOffer.Place place(Placement placement, int chunkSizeBytes) {
        return new PlacementOffer.Place(
                new ChunkPlacement(
                        new ChunkId(placement.getChunkId()),
                        placement.getChainList().stream()
                                .map(PlacementCodec::replica)
                                .toList(),
                        capability(placement.getCapability())),
                placement.getMaxBytes() == 0 ? chunkSizeBytes : placement.getMaxBytes());
    }

    /** The inverse of {@link #place}. */
    public static Placement toProto(ChunkPlacement chunk, int maxBytes) {
        return Placement.newBuilder()
                .setChunkId(chunk.chunk().value())
                .addAllChain(
                        chunk.replicas().stream().map(PlacementCodec::toProto).toList())
                .setMaxBytes(maxBytes)
                .setCapability(bytes(chunk.capability()))
                .build();
    }

    static ChunkReplica replica(NodeAddress node) {
        return new ChunkReplica(new NodeId(node.getNodeId()), node.getAddress());
    }

    public static NodeAddress toProto(ChunkReplica replica) {
        return NodeAddress.newBuilder()
                .setNodeId(replica.node().value())
                .setAddress(replica.address())
                .build();
    }

    /** Does not copy the bytes. */
    public static ByteString bytes(SignedCapability capability) {
        return UnsafeByteOperations.unsafeWrap(capability.encoded());
    }

    static SignedCapability capability(ByteString encoded) {
        return encoded.isEmpty() ? SignedCapability.NONE : SignedCapability.of(encoded.toByteArray());
    }

    /** The chunk and its nodes, without its length. */
    public static ChunkInfo toProto(ChunkPlacement chunk) {
        ChunkInfo.Builder info =
                ChunkInfo.newBuilder().setId(chunk.chunk().value()).setCapability(bytes(chunk.capability()));
        chunk.replicas().forEach(replica -> info.addReplicas(replica.node().value()));
        return info.build();
    }
}
