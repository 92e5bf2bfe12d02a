package io.dbfs.cluster.contents;

import io.dbfs.proto.AbandonChunks;
import io.dbfs.proto.ChangeReplicas;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.ConfirmDropped;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ForgetAbandoned;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.Reclassify;
import io.dbfs.proto.RefreshChunks;
import io.dbfs.proto.ReleaseExtents;
import io.dbfs.proto.ReserveChunkIds;
import io.dbfs.proto.RewriteExtents;
import io.dbfs.proto.SetFileClassesRequest;
import io.dbfs.proto.SetNodeState;
import io.dbfs.proto.SetReplicasRequest;
import io.dbfs.proto.StorageClass;
import io.dbfs.proto.VoidChunks;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * Random commands as a leader proposes them.
 *
 * @param chunk id of a chunk that probably exists
 * @param newChunk a chunk of a given length
 */
record RandomInternals(
        SplittableRandom random, LongSupplier file, LongSupplier chunk, IntFunction<ChunkInfo> newChunk) {
    private static final int KINDS = 13;
    private static final int REWRITE_BYTES_MAX = 100_000;

    ContentsCommand next() {
        ContentsCommand.Builder command = ContentsCommand.newBuilder();
        switch (random.nextInt(KINDS)) {
            case 0 ->
                command.setSetNodeState(SetNodeState.newBuilder()
                        .setNodeId(node())
                        .setState(random.nextInt(4) == 0 ? NodeState.GONE : NodeState.ACTIVE));
            case 1 ->
                command.setRefreshChunks(RefreshChunks.newBuilder()
                        .addChunkIds(chunk.getAsLong())
                        .addChunkIds(chunk.getAsLong())
                        .addShortOfSpace(node()));
            case 2 ->
                command.setConfirmDropped(
                        ConfirmDropped.newBuilder().setNodeId(node()).addChunkIds(chunk.getAsLong()));
            case 3 -> command.setReleaseExtents(ReleaseExtents.newBuilder().setInode(file.getAsLong()));
            case 4 -> command.setRewriteExtents(rewrite());
            case 5 -> command.setAbandonChunks(AbandonChunks.newBuilder().addChunks(newChunk.apply(1)));
            case 6 -> command.setVoidChunks(VoidChunks.newBuilder().setBelow(Math.max(0, chunk.getAsLong() - 20)));
            case 7 -> command.setForgetAbandoned(ForgetAbandoned.getDefaultInstance());
            case 8 -> command.setReserveChunkIds(ReserveChunkIds.newBuilder().setCount(random.nextInt(5)));
            case 9 -> command.setSetReplicas(SetReplicasRequest.newBuilder().setReplicas(random.nextInt(4)));
            case 10 ->
                command.setSetFileClasses(SetFileClassesRequest.newBuilder()
                        .addInodes(file.getAsLong())
                        .setStorageClass(StorageClass.newBuilder().setReplicas(random.nextInt(4))));
            case 11 -> command.setReclassify(Reclassify.getDefaultInstance());
            default ->
                command.setChangeReplicas(ChangeReplicas.newBuilder()
                        .setNodeId(node())
                        .addAdded(chunk.getAsLong())
                        .addRemoved(chunk.getAsLong())
                        .addDamaged(chunk.getAsLong()));
        }
        return command.build();
    }

    private RewriteExtents.Builder rewrite() {
        ChunkInfo whole = newChunk.apply(REWRITE_BYTES_MAX);
        return RewriteExtents.newBuilder()
                .setInode(file.getAsLong())
                .setVersion(random.nextInt(200))
                .addNewChunks(whole)
                .addExtents(Extent.newBuilder()
                        .setLength(whole.getLength())
                        .setChunk(ChunkSlice.newBuilder().setChunkId(whole.getId())));
    }

    /** Rarely one that does not exist. */
    private int node() {
        return random.nextInt(20) == 0 ? 0 : random.nextInt(1, RandomContents.NODES + 1);
    }
}
