package io.dbfs.cluster.leader;

import io.dbfs.cluster.chunk.ReplicaIo;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.Placement;
import io.dbfs.proto.StorageClass;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Stores a pack in three steps: it allocates a chunk, writes it durably to all replicas, and commits it. Only the commit changes
 * any file, so a crash at any point leaves at most an unreferenced chunk, which the chunk audit deletes. Blocks; thread-safe.
 */
final class PackWriter {
    private static final long TIMEOUT_SECONDS = 30;

    private final ContentsGroup group;
    private final Function<AllocateRequest, CompletableFuture<AllocateReply>> allocator;
    private final PackReader packs;
    private final ReplicaIo io;

    PackWriter(
            ContentsGroup group,
            Function<AllocateRequest, CompletableFuture<AllocateReply>> allocator,
            PackReader packs,
            ReplicaIo io) {
        this.group = group;
        this.allocator = allocator;
        this.packs = packs;
        this.io = io;
    }

    /** @throws FsException if the pack was not stored, or its commit has an unknown outcome */
    void store(PackBatch batch) {
        StorageClass storage = batch.storageClass();
        Placement placement = place((int) batch.bytes(), storage);
        PackBatch.Layout layout = batch.layOut(placement.getChunkId(), packs);
        if (layout.files().isEmpty()) {
            return;
        }
        try {
            ChunkInfo stored = io.write(placement, layout.bytes().toByteArray());
            requireAllReplicas(stored.getReplicasCount(), storage);
            commit(LeaderCommands.pack(stored, layout.files(), storage));
        } catch (FsException failure) {
            abandon(placement, failure);
            throw failure;
        }
    }

    private Placement place(int bytes, StorageClass storage) {
        AllocateReply reply = await(allocator.apply(AllocateRequest.newBuilder()
                .setCount(1)
                .setBytes(bytes)
                .setPack(true)
                .setStorageClass(storage)
                .build()));
        if (reply.getPlacementsCount() == 0) {
            throw new FsException(Errno.ENOSPC, "not enough space for a pack");
        }
        requireAllReplicas(reply.getPlacements(0).getChainCount(), storage);
        return reply.getPlacements(0);
    }

    /** Inline data is on every member. It does not move to a chunk that is under-replicated from the start. */
    private static void requireAllReplicas(int replicas, StorageClass storage) {
        int wanted = storage.getReplicas();
        if (replicas < wanted) {
            throw new FsException(Errno.EAGAIN, "nodes for a pack: " + replicas + " (expected: " + wanted + ")");
        }
    }

    /** A chunk that was committed after all is not affected. */
    private void abandon(Placement placement, FsException cause) {
        ChunkInfo.Builder chunk = ChunkInfo.newBuilder().setId(placement.getChunkId());
        placement.getChainList().forEach(node -> chunk.addReplicas(node.getNodeId()));
        try {
            commit(LeaderCommands.abandon(List.of(chunk.build())));
        } catch (FsException failure) {
            cause.addSuppressed(failure);
        }
    }

    /** Applies a command. */
    void commit(ContentsCommand command) {
        Refusals.check(await(group.propose(command)).getRefusal());
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw e.getCause() instanceof FsException refusal
                    ? refusal
                    : new FsException(Errno.EAGAIN, "the cluster did not commit: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "packing was interrupted", e);
        }
    }
}
