package io.dbfs.cluster.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.memory.SnapshotModel;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.DropOperation;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ListReleasedDataReply;
import io.dbfs.proto.ListReleasedDataRequest;
import io.dbfs.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Snapshots of a cluster's contents, and the chunks that they hold. */
final class ContentsHistoryTest {
    private static final int MIB = 1 << 20;
    private static final ChunkId CHUNK = new ChunkId(1);

    private final Machine machine = Machine.atLevel(FeatureLevel.NEWEST);
    private final SnapshotModel model = new SnapshotModel(
            machine.group,
            ContentsTables.HISTORY,
            List.of(3, 4, 13),
            (key, value) -> ContentsTables.FILES
                    .valueOf(key, value)
                    .map(file -> file.toBuilder()
                            .setAttributes(file.getAttributes().toBuilder().clearAtimeNanos())
                            .build()
                            .toByteArray())
                    .orElse(value));

    @Test
    void everySnapshotEqualsAFullCopyAndKeepsItsChunks() {
        SplittableRandom random = new SplittableRandom(Seeds.ofRun());
        RandomContents contents = new RandomContents(random);
        RandomContents.formation().forEach(machine::run);
        for (int step = 0; step < 1200; step++) {
            ContentsCommand.Builder command = contents.next().toBuilder();
            if (command.getOperation().getCommit().getExtentsCount() > 1000) {
                continue;
            }
            if (command.getOperation().hasClone() && !model.epochs().isEmpty() && random.nextBoolean()) {
                command.getOperationBuilder()
                        .getCloneBuilder()
                        .setSourceEpoch(
                                model.epochs().get(random.nextInt(model.epochs().size())));
            }
            contents.add(
                    command.build(), (MessageLite) machine.apply(command.build().toByteArray()));
            model.step(random);
            if (step % 20 == 0) {
                assertChunksExist();
            }
        }
        model.deleteAll();
        ContentsTables.CHUNKS.scan(machine.store.live(), (chunk, record) -> {
            assertEquals(0, record.getPastBytes());
            assertTrue(record.getLiveBytes() > 0);
            return true;
        });
        assertEquals(0, cluster().getSnapshotBytes());
    }

    private void assertChunksExist() {
        StateReader live = machine.store.live();
        for (long epoch : model.epochs()) {
            ContentsTables.EXTENTS.scan(ContentsTables.HISTORY.at(live, epoch), (key, piece) -> {
                assertTrue(!piece.getExtent().hasChunk()
                        || ContentsTables.CHUNKS.contains(
                                live, new ChunkId(piece.getExtent().getChunk().getChunkId())));
                return true;
            });
        }
    }

    @Test
    void theChunkOfADeletedFileStaysAndIsRepairedUntilItsSnapshotIsDeleted() {
        write(10, CHUNK, 0, MIB);
        long epoch = model.take();
        drop(10);
        assertEquals(2L * MIB, cluster().getSnapshotBytes());
        assertEquals(0, cluster().getReferencedBytes());
        assertEquals(0, cluster().getReclaimableBytes());

        machine.run(LeaderCommands.replicas(1, List.of(), List.of(CHUNK.value()), List.of()));
        assertEquals(1, cluster().getChunksBelowCopies());
        try (ContentsView view = machine.view()) {
            assertEquals(MIB, view.at(epoch).attributes(new InodeId(10)).getSize());
            assertFalse(view.refers(new InodeId(10), CHUNK), "a limited mount cannot commit the old data again");
            ListReleasedDataReply.Reference released = view.history()
                    .released(ListReleasedDataRequest.newBuilder()
                            .addEpochs(epoch)
                            .build())
                    .getReferences(0);
            assertEquals(released.getPastBytes(), released.getReleasedBytes());
        }

        model.deleteAll();
        assertEquals(0, cluster().getChunks());
        assertEquals(0, cluster().getChunksBelowCopies());
        try (ContentsView view = machine.view()) {
            assertTrue(view.drops(2, CHUNK));
        }
    }

    @Test
    void aCloneFromASnapshotOutlivesIt() {
        write(10, CHUNK, 0, MIB);
        long epoch = model.take();
        drop(10);
        ContentsOperation clone = ContentsOperation.newBuilder()
                .setClone(CloneOperation.newBuilder()
                        .setSource(10)
                        .setSourceEpoch(epoch)
                        .setTarget(11)
                        .setLength(MIB))
                .build();
        assertEquals(MIB, machine.run(clone).getClonedBytes());
        assertEquals(0, cluster().getSnapshotBytes());
        model.deleteAll();
        assertEquals(2L * MIB, cluster().getReferencedBytes());
        assertEquals(Optional.of(Errno.ESTALE), Machine.errno(machine.run(clone).getRefusal()));
    }

    @Test
    void aChunkThatASnapshotHoldsIsCompactedOnlyIfLittleOfItIsLive() {
        write(10, CHUNK, 0, MIB);
        model.take();
        write(10, new ChunkId(2), 0, MIB / 2);
        assertEquals(List.of(), wasteful());
        write(10, new ChunkId(3), MIB / 2, 3 * MIB / 8);
        assertEquals(List.of(CHUNK), wasteful());
        assertEquals(0, cluster().getReclaimableBytes());
        model.deleteAll();
        assertEquals(2L * 7 * MIB / 8, cluster().getReclaimableBytes());
    }

    private List<ChunkId> wasteful() {
        List<ChunkId> chunks = new ArrayList<>();
        try (ContentsView view = machine.view()) {
            view.wastefulChunks(ContentsTables.RankedChunk.FIRST, ranked -> chunks.add(ranked.chunk()));
        }
        return chunks;
    }

    private void write(long inode, ChunkId chunk, long offset, int length) {
        Refusals.check(machine.commit(CommitOperation.newBuilder()
                        .setInode(inode)
                        .addNewChunks(Machine.chunk(chunk.value(), length, 1, 2))
                        .addExtents(Extent.newBuilder()
                                .setOffset(offset)
                                .setLength(length)
                                .setChunk(ChunkSlice.newBuilder().setChunkId(chunk.value()))))
                .getRefusal());
    }

    private void drop(long inode) {
        machine.run(ContentsOperation.newBuilder()
                .setDrop(DropOperation.newBuilder().addInodes(inode))
                .build());
    }

    private ContentsRecord cluster() {
        return ContentsTables.CLUSTER.get(machine.store.live()).orElseThrow();
    }
}
