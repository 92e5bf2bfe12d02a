package io.dbfs.cluster.contents;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.dbfs.proto.AppendOperation;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.DropOperation;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FormCluster;
import io.dbfs.proto.JoinNode;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.LockFence;
import io.dbfs.proto.ReserveChunkIds;
import io.dbfs.proto.SetContentsOperation;
import io.dbfs.proto.SetSpread;
import io.dbfs.proto.StorageClass;
import io.dbfs.proto.TouchOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Random commands, valid and invalid ones, on few files, chunks and mounts of a cluster with four nodes. */
final class RandomContents {
    static final int NODES = 4;
    private static final int FILES = 6;
    private static final int SPACE_BYTES = 200_000;
    private static final int INLINE_BYTES_MAX = 600;
    /** Longer chunks can be sparse. */
    private static final int CHUNK_BYTES_MAX = 150_000;
    /** Chunks to choose from: the last ones written. */
    private static final int CHUNKS = 12;
    /** One command releases fewer. */
    private static final int EXTENTS_OF_LARGE_FILE = 5000;

    private final SplittableRandom random;
    private final RandomLocks locks;
    private final RandomInternals internals;
    private long chunks;

    RandomContents(SplittableRandom random) {
        this.random = random;
        this.locks = new RandomLocks(random, this::file);
        this.internals = new RandomInternals(random, this::file, this::oldChunk, this::newChunk);
    }

    /** Forms the cluster. */
    static List<ContentsCommand> formation() {
        List<ContentsCommand> commands = new ArrayList<>();
        commands.add(ContentsCommand.newBuilder()
                .setFormCluster(FormCluster.newBuilder()
                        .setClusterUuid("test")
                        .setReplicas(2)
                        .setMinReplicas(2))
                .build());
        for (int node = 1; node <= NODES; node++) {
            String name = "node-" + node;
            commands.add(ContentsCommand.newBuilder()
                    .setJoinNode(JoinNode.newBuilder()
                            .setRequest(JoinRequest.newBuilder()
                                    .setName(name)
                                    .setHost("host-" + (node + 1) / 2)
                                    .setAddress(name + ":1")
                                    .setRaftAddress(name + ":2")))
                    .build());
        }
        commands.add(ContentsCommand.newBuilder()
                .setSetSpread(SetSpread.newBuilder().setHosts(2))
                .build());
        commands.add(ContentsCommand.newBuilder()
                .setReserveChunkIds(ReserveChunkIds.newBuilder().setCount(1 << 20))
                .build());
        return commands;
    }

    ContentsCommand next() {
        return switch (random.nextInt(10)) {
            case 0, 1 -> ContentsCommand.newBuilder().setLock(locks.next()).build();
            case 2 -> internals.next();
            default -> ContentsCommand.newBuilder().setOperation(operation()).build();
        };
    }

    /** Later commands are also about what this one created. */
    void add(ContentsCommand command, MessageLite outcome) {
        locks.add(command, outcome);
    }

    private ContentsOperation operation() {
        ContentsOperation.Builder operation = ContentsOperation.newBuilder();
        if (oneIn(10)) {
            operation.setFence(LockFence.newBuilder().setHolder(locks.holder()).setLease(locks.lease()));
        }
        if (oneIn(4)) {
            operation.setStorageClass(StorageClass.newBuilder().setReplicas(random.nextInt(4)));
        }
        switch (random.nextInt(12)) {
            case 0, 1 -> operation.setAppend(append());
            case 2 -> operation.setSetContents(setContents());
            case 3 ->
                operation.setDrop(DropOperation.newBuilder().addInodes(file()).addInodes(file()));
            case 4 ->
                operation.setTouch(
                        TouchOperation.newBuilder().addAccesses(access()).addAccesses(access()));
            case 5, 6 -> operation.setClone(copy());
            default -> operation.setCommit(commit());
        }
        return operation.build();
    }

    private CommitOperation.Builder commit() {
        CommitOperation.Builder commit = CommitOperation.newBuilder()
                .setInode(file())
                .setTimeNanos(random.nextInt())
                .setDurableVersion(random.nextInt(50))
                .setNewChunksDurable(random.nextBoolean())
                .setMinSize(oneIn(5) ? random.nextInt(SPACE_BYTES) : 0);
        if (oneIn(300)) {
            for (int i = 0; i < EXTENTS_OF_LARGE_FILE; i++) {
                commit.addExtents(
                        Extent.newBuilder().setOffset(2L * i).setLength(1).setInline(bytes(1)));
            }
            return commit;
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            Extent.Builder extent = Extent.newBuilder().setOffset(random.nextInt(SPACE_BYTES));
            data(extent).ifPresent(commit::addNewChunks);
            commit.addExtents(oneIn(8) ? extent.setHole(true) : extent);
        }
        return commit;
    }

    private AppendOperation.Builder append() {
        AppendOperation.Builder append =
                AppendOperation.newBuilder().setInode(file()).setTimeNanos(random.nextInt());
        long end = oneIn(20) ? 1 : 0;
        for (int i = random.nextInt(1, 3); i > 0; i--) {
            Extent.Builder extent = Extent.newBuilder().setOffset(end);
            data(extent).ifPresent(append::addNewChunks);
            append.addExtents(extent);
            end += extent.getLength();
        }
        return append;
    }

    /** Gives an extent data: inline, of an old chunk, or of a new one, which is returned. */
    private Optional<ChunkInfo> data(Extent.Builder extent) {
        if (random.nextInt(3) > 0) {
            int length = random.nextInt(oneIn(20) ? 0 : 1, INLINE_BYTES_MAX);
            extent.setLength(length).setInline(bytes(length));
            return Optional.empty();
        }
        if (oneIn(4)) {
            extent.setLength(random.nextInt(1, 100))
                    .setChunk(ChunkSlice.newBuilder().setChunkId(oldChunk()).setChunkOffset(random.nextInt(100)));
            return Optional.empty();
        }
        ChunkInfo chunk = newChunk(random.nextInt(1, CHUNK_BYTES_MAX));
        extent.setLength(chunk.getLength()).setChunk(ChunkSlice.newBuilder().setChunkId(chunk.getId()));
        return Optional.of(chunk);
    }

    private SetContentsOperation.Builder setContents() {
        SetContentsOperation.Builder set = SetContentsOperation.newBuilder()
                .setInode(file())
                .setTimeNanos(random.nextInt())
                .setMtimeNow(random.nextBoolean());
        if (oneIn(4)) {
            // Mostly none: a file with flags refuses what follows.
            return set.setFlags(oneIn(4) ? random.nextInt(4) << 4 : 0);
        }
        return random.nextBoolean() ? set.setSize(random.nextInt(SPACE_BYTES)) : set.setAtimeNanos(random.nextInt());
    }

    private CloneOperation.Builder copy() {
        return CloneOperation.newBuilder()
                .setSource(file())
                .setSourceOffset(random.nextInt(SPACE_BYTES))
                .setTarget(file())
                .setTargetOffset(random.nextInt(SPACE_BYTES))
                .setLength(random.nextInt(SPACE_BYTES))
                .setTimeNanos(random.nextInt());
    }

    private TouchOperation.Access.Builder access() {
        return TouchOperation.Access.newBuilder().setInode(file()).setAtimeNanos(random.nextInt());
    }

    private ChunkInfo newChunk(int length) {
        ChunkInfo.Builder chunk =
                ChunkInfo.newBuilder().setId(oneIn(20) ? oldChunk() : ++chunks).setLength(length);
        int first = random.nextInt(NODES);
        for (int i = oneIn(20) ? 1 : random.nextInt(2, NODES); i > 0; i--) {
            chunk.addReplicas(1 + (first + i) % NODES);
        }
        return chunk.build();
    }

    private long oldChunk() {
        return Math.max(0, chunks - random.nextInt(CHUNKS));
    }

    private long file() {
        return oneIn(50) ? 0 : random.nextInt(1, FILES + 1);
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    private ByteString bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
