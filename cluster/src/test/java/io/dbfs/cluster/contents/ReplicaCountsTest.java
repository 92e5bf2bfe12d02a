package io.dbfs.cluster.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.MessageLite;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.Reclassification;
import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.task.CopyHistogram;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.AppendOperation;
import io.dbfs.proto.ChangeReplicas;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.DropOperation;
import io.dbfs.proto.Extent;
import io.dbfs.proto.JoinNode;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.Reclassify;
import io.dbfs.proto.ReserveChunkIds;
import io.dbfs.proto.SetFileClassesRequest;
import io.dbfs.proto.SetReplicasRequest;
import io.dbfs.proto.SetSpread;
import io.dbfs.proto.StorageClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class ReplicaCountsTest {
    private static final int LENGTH = 1000;

    private final Machine machine = Machine.atLevel(FeatureLevel.RELEASE_0_3);

    @Test
    void aWriterIsToldToStoreAChunkAgainIfOneOfItsNodesWasRemoved() {
        machine.raise(FeatureLevel.RELEASE_0_4);
        machine.run(LeaderCommands.remove(2));
        assertEquals(Optional.of(Errno.ESTALE), write(1, 1, 0, 1, 2));
    }

    @Test
    void raisingTheDefaultIsNotUnderReplicationUntilAReplicaIsLost() {
        write(1, 1, 0, 1, 2);
        setReplicas(3);
        settle();
        assertEquals(
                List.of(1L, 0L), List.of(cluster().getChunksGrowing(), cluster().getChunksBelowCopies()));
        assertEquals(List.of(0L, 0L, 1L, 0L), read(view -> CopyHistogram.of(view, 0)));

        machine.run(ContentsCommand.newBuilder()
                .setChangeReplicas(ChangeReplicas.newBuilder().setNodeId(2).addRemoved(1))
                .build());
        assertEquals(
                List.of(0L, 1L), List.of(cluster().getChunksGrowing(), cluster().getChunksBelowCopies()));

        copy(1, 3);
        assertEquals(
                List.of(1L, 0L), List.of(cluster().getChunksGrowing(), cluster().getChunksBelowCopies()));
        copy(1, 4);
        assertEquals(List.of(0L, 0L, 0L, 1L), read(view -> CopyHistogram.of(view, 0)));
    }

    @Test
    void loweringKeepsIntactReplicasOnDistinctHosts() {
        machine.run(ContentsCommand.newBuilder()
                .setSetSpread(SetSpread.newBuilder().setHosts(4))
                .build());
        machine.run(ContentsCommand.newBuilder()
                .setJoinNode(JoinNode.newBuilder()
                        .setRequest(JoinRequest.newBuilder()
                                .setName("second-disk")
                                .setAddress("node-1:3")
                                .setRaftAddress("node-1:4")))
                .build());
        write(1, 1, 4, 1, 5, 2, 3);
        machine.run(ContentsCommand.newBuilder()
                .setChangeReplicas(ChangeReplicas.newBuilder().setNodeId(2).addDamaged(1))
                .build());
        setClass(1, 0);
        settle();
        assertEquals(List.of(1, 3), chunk(1).getReplicasList());
    }

    @Test
    void aSharedChunkKeepsTheHighestNumberUntilThatFileGoes() {
        write(1, 1, 3, 1, 2, 3);
        machine.run(operation(1)
                .setClone(CloneOperation.newBuilder().setSource(1).setTarget(2).setLength(LENGTH))
                .build());
        assertEquals(3, chunk(1).getReplicasCount());
        assertEquals(3, ReplicaCounts.most(cluster()));

        machine.run(
                operation(0).setDrop(DropOperation.newBuilder().addInodes(1)).build());
        assertEquals(1, chunk(1).getReplicasCount());
        assertEquals(List.of(1, 2), List.of(ReplicaCounts.fewest(cluster()), ReplicaCounts.most(cluster())));
    }

    @Test
    void theMinimumFollowsALowerNumber() {
        assertEquals(Optional.of(Errno.EIO), write(1, 1, 0, 1));
        assertEquals(Optional.empty(), write(1, 1, 1, 1));
        setReplicas(1);
        assertEquals(Optional.empty(), write(2, 2, 0, 1));

        machine.run(ContentsCommand.newBuilder()
                .setReserveChunkIds(ReserveChunkIds.newBuilder().setCount(10))
                .build());
        setReplicas(2);
        assertEquals(Optional.empty(), write(3, 3, 0, 1), "placed before the change");
        assertEquals(Optional.of(Errno.EIO), write(4, 20, 0, 1));
    }

    @Test
    void aWriterWithAnOutdatedClassDoesNotChangeTheFile() {
        write(1, 1, 1, 1);
        setClass(1, 0);
        assertEquals(Optional.empty(), write(1, 2, 1, 1));
        settle();
        assertEquals(2, cluster().getChunksGrowing());
    }

    @Test
    void changesProceedInBoundedSteps() {
        int chunks = 2500;
        for (int chunk = 1; chunk <= chunks; chunk++) {
            write(1, chunk, 0, 1, 2);
        }
        setReplicas(3);
        assertEquals(3, settle());
        assertEquals(chunks, cluster().getChunksGrowing());
        setClass(1, 1);
        assertEquals(3, settle());
        assertEquals(List.of(0L, (long) chunks, 0L, 0L), read(view -> CopyHistogram.of(view, 0)));
    }

    @Test
    void classesAreIgnoredBelowLevelTwoAndCheckedFromThenOn() {
        Machine earlier = new Machine();
        ContentsOperation.Builder commit =
                operation(3).setCommit(CommitOperation.newBuilder().setInode(1).setMinSize(1));
        assertFalse(earlier.run(commit.build()).getAttributes().hasStorageClass());
        assertEquals(Optional.of(Errno.EINVAL), write(1, 1, 6, 1, 2));
    }

    @Test
    void afterRandomCommandsEveryChunkNeedsWhatItsFilesNeed() {
        for (int seed = 0; seed < 3; seed++) {
            Machine tested = Machine.atLevel(FeatureLevel.RELEASE_0_3);
            RandomContents random = new RandomContents(new SplittableRandom(seed));
            for (int step = 1; step <= 600; step++) {
                ContentsCommand command = random.next();
                random.add(command, (MessageLite) tested.apply(command.toByteArray()));
                if (step % 50 == 0) {
                    settle(tested);
                    try (ContentsView view = tested.view()) {
                        assertTargets(view, "seed " + seed + ", step " + step);
                    }
                }
            }
        }
    }

    private static void assertTargets(ContentsView view, String where) {
        ContentsRecord cluster = view.cluster();
        Map<Long, Integer> needed = new HashMap<>();
        view.files(0, file -> {
            view.bareExtents(new InodeId(file.getInode()), 0, extent -> {
                if (extent.hasChunk()) {
                    needed.merge(
                            extent.getChunk().getChunkId(),
                            ReplicaCounts.of(cluster, file.getStorageClass()),
                            Math::max);
                }
                return true;
            });
            return true;
        });
        Map<Integer, Long> counts = new HashMap<>();
        needed.forEach((chunk, replicas) -> {
            assertEquals(
                    replicas,
                    ReplicaCounts.target(cluster, view.chunk(new ChunkId(chunk)).orElseThrow()),
                    where);
            counts.merge(replicas, 1L, Long::sum);
        });
        assertEquals(counts, ReplicaCounts.chunksByTarget(cluster), where);
        List<ChunkId> growing = new ArrayList<>();
        view.growing(0, growing::add);
        assertEquals(growing.size(), cluster.getChunksGrowing(), where);
    }

    private static ContentsOperation.Builder operation(int replicas) {
        return ContentsOperation.newBuilder()
                .setStorageClass(StorageClass.newBuilder().setReplicas(replicas));
    }

    @CanIgnoreReturnValue
    private Optional<Errno> write(long inode, long chunk, int replicas, Integer... nodes) {
        return Machine.errno(machine.run(operation(replicas)
                        .setAppend(AppendOperation.newBuilder()
                                .setInode(inode)
                                .addNewChunks(Machine.chunk(chunk, LENGTH, nodes))
                                .addExtents(Extent.newBuilder()
                                        .setLength(LENGTH)
                                        .setChunk(ChunkSlice.newBuilder().setChunkId(chunk))))
                        .build())
                .getRefusal());
    }

    private void copy(long chunk, int node) {
        machine.run(ContentsCommand.newBuilder()
                .setChangeReplicas(ChangeReplicas.newBuilder().setNodeId(node).addAdded(chunk))
                .build());
    }

    private void setReplicas(int replicas) {
        machine.run(ContentsCommand.newBuilder()
                .setSetReplicas(SetReplicasRequest.newBuilder().setReplicas(replicas))
                .build());
    }

    private void setClass(long inode, int replicas) {
        machine.run(ContentsCommand.newBuilder()
                .setSetFileClasses(SetFileClassesRequest.newBuilder()
                        .addInodes(inode)
                        .setStorageClass(StorageClass.newBuilder().setReplicas(replicas)))
                .build());
    }

    @CanIgnoreReturnValue
    private int settle() {
        return settle(machine);
    }

    /** Applies all pending changes, and returns the number of commands that this took. */
    @CanIgnoreReturnValue
    private static int settle(Machine machine) {
        for (int steps = 0; ; steps++) {
            try (ContentsView view = machine.view()) {
                if (!Reclassification.isPending(view.cluster())) {
                    return steps;
                }
            }
            machine.run(ContentsCommand.newBuilder()
                    .setReclassify(Reclassify.getDefaultInstance())
                    .build());
        }
    }

    private ContentsRecord cluster() {
        return read(ContentsView::cluster);
    }

    private ChunkRecord chunk(long id) {
        return read(view -> view.chunk(new ChunkId(id)).orElseThrow());
    }

    private <T> T read(Function<ContentsView, T> query) {
        try (ContentsView view = machine.view()) {
            return query.apply(view);
        }
    }
}
