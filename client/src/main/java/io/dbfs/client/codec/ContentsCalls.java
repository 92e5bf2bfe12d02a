package io.dbfs.client.codec;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.LockFence;
import io.dbfs.client.model.PlacementOffer;
import io.dbfs.client.model.RewrittenChunks;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.proto.AbandonChunksRequest;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.OpenRequest;
import io.dbfs.proto.ReportBadReplicaRequest;
import io.dbfs.proto.RewriteExtents;
import io.dbfs.proto.StatRequest;
import io.dbfs.rpc.leader.RemoteCall;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests to a cluster about files' contents. {@code subscribedBy} is the session that receives invalidations; 0 for none. {@code
 * capabilities} are those of the files in the request, in order; empty unless the mount is limited to an export.
 */
public final class ContentsCalls {
    private ContentsCalls() {}

    /** {@code fence}: null when the data was not written under a lock. */
    public static CommandCall<?, ContentsOutcome> execute(
            ContentsCommand command,
            StoragePolicy policy,
            @Nullable LockFence fence,
            List<SignedCapability> capabilities) {
        ContentsOperation.Builder operation =
                ContentsCodec.toProto(command, fence).addAllCapabilities(CapabilityCalls.all(capabilities));
        PolicyCodec.storageClass(policy).ifPresent(operation::setStorageClass);
        return new CommandCall<>(
                // Times and chunks differ between attempts. Only a clone takes several commands of one kind.
                () -> operation.getClone().getTargetOffset() << Byte.SIZE
                        | operation.getOperationCase().getNumber(),
                id -> RemoteCall.of(
                        ContentsGrpc.getExecuteMethod(),
                        operation.setOp(OperationCodec.toProto(id)).build()),
                io.dbfs.proto.ContentsOutcome.parser(),
                ContentsCodec::outcome);
    }

    public static RemoteCall<FileExtents> open(
            InodeId inode, int extentsMax, long subscribedBy, List<SignedCapability> capabilities) {
        OpenRequest request = OpenRequest.newBuilder()
                .setInode(inode.value())
                .setExtentLimit(extentsMax)
                .setWatchedBy(subscribedBy)
                .setCapability(CapabilityCalls.one(capabilities))
                .build();
        return RemoteCall.of(ContentsGrpc.getOpenMethod(), request).map(ExtentCodec::extents);
    }

    /** The extents that overlap [offset, offset + length). */
    public static RemoteCall<FileExtents> extents(
            InodeId inode,
            long offset,
            long length,
            int extentsMax,
            long subscribedBy,
            List<SignedCapability> capabilities) {
        GetExtentsRequest request = GetExtentsRequest.newBuilder()
                .setInode(inode.value())
                .setOffset(offset)
                .setLength(length)
                .setExtentLimit(extentsMax)
                .setWatchedBy(subscribedBy)
                .setCapability(CapabilityCalls.one(capabilities))
                .build();
        return RemoteCall.of(ContentsGrpc.getGetExtentsMethod(), request).map(ExtentCodec::extents);
    }

    public static RemoteCall<List<ContentsAttributes>> stat(
            List<InodeId> inodes, long subscribedBy, List<SignedCapability> capabilities) {
        StatRequest.Builder request = StatRequest.newBuilder()
                .setWatchedBy(subscribedBy)
                .addAllCapabilities(CapabilityCalls.all(capabilities));
        inodes.forEach(inode -> request.addInodes(inode.value()));
        return RemoteCall.of(ContentsGrpc.getStatMethod(), request.build())
                .map(reply ->
                        reply.getFilesList().stream().map(InodeCodec::contents).toList());
    }

    /** As {@link #stat}, with the extents of files that have few, up to this many inline bytes in all. */
    public static RemoteCall<FileSummaries> statWithMaps(List<InodeId> inodes, int inlineBytesMax, long subscribedBy) {
        StatRequest.Builder request =
                StatRequest.newBuilder().setWatchedBy(subscribedBy).setInlineLimit(inlineBytesMax);
        inodes.forEach(inode -> request.addInodes(inode.value()));
        return RemoteCall.of(ContentsGrpc.getStatMethod(), request.build())
                .map(reply -> new FileSummaries(
                        reply.getFilesList().stream().map(InodeCodec::contents).toList(),
                        reply.getMapsList().stream().map(ExtentCodec::extents).toList()));
    }

    /**
     * Allocates placements for chunks.
     *
     * @param session the mount's session
     * @param host replicas on it are preferred
     * @param bytes length of the longest chunk to be written now
     */
    public static RemoteCall<PlacementOffer> allocate(
            long session,
            String host,
            int count,
            int bytes,
            StoragePolicy policy,
            boolean isPack,
            Collection<NodeId> avoid,
            List<SignedCapability> capabilities) {
        AllocateRequest.Builder request = AllocateRequest.newBuilder()
                .setClient(session)
                .setCount(count)
                .setBytes(bytes)
                .setPack(isPack)
                .setNearHost(host)
                .setCapability(CapabilityCalls.one(capabilities));
        PolicyCodec.storageClass(policy).ifPresent(request::setStorageClass);
        avoid.forEach(node -> request.addAvoidNodes(node.value()));
        return RemoteCall.of(ContentsGrpc.getAllocateMethod(), request.build()).map(PlacementCodec::offer);
    }

    public static RemoteCall<Boolean> areNodesLost(
            long session, ChunkPlacement chunk, List<SignedCapability> capabilities) {
        AllocateRequest.Builder request =
                AllocateRequest.newBuilder().setClient(session).setCapability(CapabilityCalls.one(capabilities));
        chunk.replicas().forEach(replica -> request.addEarlierChain(PlacementCodec.toProto(replica)));
        return RemoteCall.of(ContentsGrpc.getAllocateMethod(), request.build()).map(AllocateReply::getEarlierChainLost);
    }

    public static RemoteCall<?> rewrite(
            RewrittenChunks chunks, StoragePolicy policy, List<SignedCapability> capabilities) {
        RewriteExtents.Builder request = ExtentCodec.toProto(chunks).setCapability(CapabilityCalls.one(capabilities));
        PolicyCodec.storageClass(policy).ifPresent(request::setStorageClass);
        return RemoteCall.of(MembersGrpc.getRewriteMethod(), request.build());
    }

    public static RemoteCall<?> abandon(List<ChunkPlacement> chunks) {
        AbandonChunksRequest request = AbandonChunksRequest.newBuilder()
                .addAllChunks(chunks.stream().map(PlacementCodec::toProto).toList())
                .build();
        return RemoteCall.of(ContentsGrpc.getAbandonChunksMethod(), request);
    }

    public static RemoteCall<?> reportBadReplica(ChunkPlacement chunk, NodeId node, boolean missing) {
        ReportBadReplicaRequest request = ReportBadReplicaRequest.newBuilder()
                .setChunkId(chunk.chunk().value())
                .setNodeId(node.value())
                .setMissing(missing)
                .setCapability(PlacementCodec.bytes(chunk.capability()))
                .build();
        return RemoteCall.of(ContentsGrpc.getReportBadReplicaMethod(), request);
    }

    /**
     * A cluster's metadata for several files.
     *
     * @param attributes the attributes of the files that were read
     * @param maps the complete extents of some files, which then need no metadata request when they are opened and read
     */
    public record FileSummaries(List<ContentsAttributes> attributes, List<FileExtents> maps) {
        public FileSummaries {
            attributes = List.copyOf(attributes);
            maps = List.copyOf(maps);
        }
    }
}
