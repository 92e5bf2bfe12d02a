package io.dbfs.cluster.capability;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.capability.LimitedCaller.Right;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.proto.AbandonChunksRequest;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.Extent;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.OpenRequest;
import io.dbfs.proto.ReportBadReplicaRequest;
import io.dbfs.proto.RewriteExtents;
import io.dbfs.proto.StatRequest;
import io.dbfs.proto.SyncChunksRequest;
import io.dbfs.proto.TouchOperation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Rules for file contents and chunks. Capabilities are removed before a request reaches the service and the log.
 *
 * <p>Chunk IDs can be guessed, so a file only accepts chunks that were allocated to the caller or that it already has.
 * Otherwise a caller could commit another file's chunk to its own file and read it there.
 */
final class ContentsRules {
    private final ChunkReferences references;

    ContentsRules(ChunkReferences references) {
        this.references = references;
    }

    void addTo(CallRules rules) {
        rules.add(ContentsGrpc.getExecuteMethod(), this::execute);

        rules.add(
                ContentsGrpc.getOpenMethod(),
                ContentsRules::open,
                (reply, caller) -> reply.toBuilder()
                        .clearChunks()
                        .addAllChunks(readable(reply.getChunksList(), caller))
                        .build());
        rules.add(
                ContentsGrpc.getGetExtentsMethod(),
                ContentsRules::extents,
                (reply, caller) -> reply.toBuilder()
                        .clearChunks()
                        .addAllChunks(readable(reply.getChunksList(), caller))
                        .build());
        rules.add(ContentsGrpc.getStatMethod(), ContentsRules::stat);

        rules.add(ContentsGrpc.getAllocateMethod(), ContentsRules::allocate, ContentsRules::writable);

        rules.add(ContentsGrpc.getAbandonChunksMethod(), ContentsRules::abandon);

        rules.add(ContentsGrpc.getReportBadReplicaMethod(), ContentsRules::report);

        rules.add(MembersGrpc.getRewriteMethod(), this::rewrite);

        rules.add(ChunkControlGrpc.getSyncChunksMethod(), ContentsRules::sync);
    }

    /** Refuses a request without a capability for each of the things that it names. */
    static void requireOneEach(List<ByteString> capabilities, int things) {
        if (capabilities.size() != things) {
            throw new FsException(Errno.EACCES, "capabilities: " + capabilities.size() + " (expected: " + things + ")");
        }
    }

    private ContentsOperation execute(ContentsOperation request, LimitedCaller caller) {
        ContentsOperation.Builder checked = request.toBuilder().clearCapabilities();
        switch (request.getOperationCase()) {
            case COMMIT -> {
                requireWrite(request, request.getCommit().getInode(), caller);
                checked.getCommitBuilder()
                        .clearNewChunks()
                        .addAllNewChunks(own(
                                request.getCommit().getInode(),
                                request.getCommit().getNewChunksList(),
                                request.getCommit().getExtentsList(),
                                caller));
            }
            case APPEND -> {
                requireWrite(request, request.getAppend().getInode(), caller);
                checked.getAppendBuilder()
                        .clearNewChunks()
                        .addAllNewChunks(own(
                                request.getAppend().getInode(),
                                request.getAppend().getNewChunksList(),
                                request.getAppend().getExtentsList(),
                                caller));
            }
            case SET_CONTENTS -> requireWrite(request, request.getSetContents().getInode(), caller);
            case CLONE -> requireClone(request, request.getClone(), caller);
            case TOUCH -> checked.setTouch(readable(request, caller));
            // The supernode alone knows which files are gone, and limited mounts get no leases.
            case DROP, INITIALIZE, OPERATION_NOT_SET ->
                throw new FsException(Errno.EACCES, caller + " may not do this: " + request.getOperationCase());
        }
        if (request.hasOp()) {
            checked.getOpBuilder().setClient(caller.session(request.getOp().getClient()));
        }
        if (request.hasFence()) {
            checked.getFenceBuilder()
                    .setHolder(caller.session(request.getFence().getHolder()));
        }
        return checked.build();
    }

    private static void requireWrite(ContentsOperation request, long inode, LimitedCaller caller) {
        requireOneEach(request.getCapabilitiesList(), 1);
        caller.requireFile(inode, request.getCapabilities(0), Right.WRITE);
    }

    private static void requireClone(ContentsOperation request, CloneOperation clone, LimitedCaller caller) {
        requireOneEach(request.getCapabilitiesList(), 2);
        caller.requireReadable(clone.getSource(), clone.getSourceEpoch(), request.getCapabilities(0));
        caller.requireFile(clone.getTarget(), request.getCapabilities(1), Right.WRITE);
    }

    /**
     * Skips unreadable files as if they were deleted. Reading a file updates its atime even if no other change is
     * allowed.
     */
    private static TouchOperation readable(ContentsOperation request, LimitedCaller caller) {
        List<TouchOperation.Access> accesses = request.getTouch().getAccessesList();
        requireOneEach(request.getCapabilitiesList(), accesses.size());
        TouchOperation.Builder allowed = TouchOperation.newBuilder();
        for (int i = 0; i < accesses.size(); i++) {
            if (caller.mayRead(accesses.get(i).getInode(), request.getCapabilities(i))) {
                allowed.addAccesses(accesses.get(i));
            }
        }
        return allowed.build();
    }

    /** Returns the new chunks without capabilities, if the caller may add all chunks of the extents to this file. */
    private List<ChunkInfo> own(long inode, List<ChunkInfo> newChunks, List<Extent> extents, LimitedCaller caller) {
        Set<Long> placed = new HashSet<>();
        for (ChunkInfo chunk : newChunks) {
            caller.requireChunk(chunk.getId(), chunk.getCapability(), Right.WRITE);
            placed.add(chunk.getId());
        }
        for (Extent extent : extents) {
            if (extent.hasChunk() && placed.add(extent.getChunk().getChunkId())) {
                ChunkId chunk = new ChunkId(extent.getChunk().getChunkId());
                if (!references.has(InodeId.of(inode), chunk)) {
                    throw new FsException(
                            Errno.EACCES,
                            "chunk " + chunk + " was not placed for " + caller + ", and " + InodeId.of(inode)
                                    + " does not have it");
                }
            }
        }
        return newChunks.stream()
                .map(chunk -> chunk.toBuilder().clearCapability().build())
                .toList();
    }

    private RewriteExtents rewrite(RewriteExtents request, LimitedCaller caller) {
        caller.requireFile(request.getInode(), request.getCapability(), Right.WRITE);
        return request.toBuilder()
                .clearCapability()
                .clearMerge()
                .clearNewChunks()
                .addAllNewChunks(own(request.getInode(), request.getNewChunksList(), request.getExtentsList(), caller))
                .build();
    }

    private static OpenRequest open(OpenRequest request, LimitedCaller caller) {
        caller.requireReadable(request.getInode(), request.getEpoch(), request.getCapability());
        return request.toBuilder()
                .setInlinePacks(true)
                .setWatchedBy(caller.session(request.getWatchedBy()))
                .build();
    }

    private static GetExtentsRequest extents(GetExtentsRequest request, LimitedCaller caller) {
        caller.requireReadable(request.getInode(), request.getEpoch(), request.getCapability());
        return request.toBuilder()
                .setWatchedBy(caller.session(request.getWatchedBy()))
                .build();
    }

    /** A pack also holds files outside the export, so only the leader reads it. */
    private static List<ChunkInfo> readable(List<ChunkInfo> chunks, LimitedCaller caller) {
        return chunks.stream()
                .map(chunk -> chunk.getPack() ? chunk : signed(chunk, caller))
                .toList();
    }

    private static ChunkInfo signed(ChunkInfo chunk, LimitedCaller caller) {
        ChunkInfo.Builder signed = chunk.toBuilder().setCapability(caller.signChunk(chunk.getId(), Right.READ));
        if (chunk.hasStripe()) {
            signed.getStripeBuilder().getShardsBuilderList().stream()
                    .filter(shard -> shard.getIndex() < chunk.getStripe().getDataShards())
                    .forEach(shard -> shard.setCapability(caller.signChunk(shard.getId(), Right.READ)));
        }
        return signed.build();
    }

    private static StatRequest stat(StatRequest request, LimitedCaller caller) {
        requireOneEach(request.getCapabilitiesList(), request.getInodesCount());
        for (int i = 0; i < request.getInodesCount(); i++) {
            caller.requireReadable(request.getInodes(i), request.getEpoch(), request.getCapabilities(i));
        }
        return request.toBuilder()
                .setWatchedBy(caller.session(request.getWatchedBy()))
                .clearInlineLimit()
                .build();
    }

    private static AllocateRequest allocate(AllocateRequest request, LimitedCaller caller) {
        // Otherwise the mount of a read-only export could fill disks.
        caller.requireNewChunks(request.getCapability());
        return request.toBuilder()
                .setClient(caller.session(request.getClient()))
                .build();
    }

    private static AllocateReply writable(AllocateReply reply, LimitedCaller caller) {
        AllocateReply.Builder signed = reply.toBuilder();
        signed.getPlacementsBuilderList()
                .forEach(placement -> placement.setCapability(caller.signChunk(placement.getChunkId(), Right.WRITE)));
        return signed.build();
    }

    private static AbandonChunksRequest abandon(AbandonChunksRequest request, LimitedCaller caller) {
        AbandonChunksRequest.Builder checked = request.toBuilder();
        checked.getChunksBuilderList().forEach(chunk -> {
            caller.requireChunk(chunk.getId(), chunk.getCapability(), Right.WRITE);
            chunk.clearCapability();
        });
        return checked.build();
    }

    private static ReportBadReplicaRequest report(ReportBadReplicaRequest request, LimitedCaller caller) {
        caller.requireChunk(request.getChunkId(), request.getCapability(), Right.READ);
        return request;
    }

    /** The right to read a chunk is enough to make it durable: fsync does so for data of other mounts as well. */
    private static SyncChunksRequest sync(SyncChunksRequest request, LimitedCaller caller) {
        requireOneEach(request.getCapabilitiesList(), request.getChunkIdsCount());
        for (int i = 0; i < request.getChunkIdsCount(); i++) {
            caller.requireChunk(request.getChunkIds(i), request.getCapabilities(i), Right.READ);
        }
        return request;
    }
}
