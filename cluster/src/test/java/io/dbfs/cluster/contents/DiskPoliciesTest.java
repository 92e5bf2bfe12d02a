package io.dbfs.cluster.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.WantedClass;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.AppendOperation;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DropOperation;
import io.dbfs.proto.Extent;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DiskPoliciesTest {
    private static final int LENGTH = 1000;

    private final Machine machine = Machine.atLevel(FeatureLevel.RELEASE_0_4);

    @ParameterizedTest
    @CsvSource({"DISK_SSD, DISK_HDD, 1", "DISK_HDD, DISK_SSD, 2"})
    void aClonedChunkBelongsOnSsdsUntilTheFileWithThatPolicyIsDeleted(
            DiskClass source, DiskClass clone, long fileOnSsds) {
        run(
                source,
                ContentsOperation.newBuilder()
                        .setAppend(AppendOperation.newBuilder()
                                .setInode(1)
                                .addNewChunks(Machine.chunk(1, LENGTH, 1, 2))
                                .addExtents(Extent.newBuilder()
                                        .setLength(LENGTH)
                                        .setChunk(ChunkSlice.newBuilder().setChunkId(1)))));
        assertEquals(source, wanted());
        run(
                clone,
                ContentsOperation.newBuilder()
                        .setClone(CloneOperation.newBuilder()
                                .setSource(1)
                                .setTarget(2)
                                .setLength(LENGTH)));
        assertEquals(DiskClass.DISK_SSD, wanted());
        run(
                DiskClass.DISK_SSD,
                ContentsOperation.newBuilder()
                        .setDrop(DropOperation.newBuilder().addInodes(fileOnSsds)));
        assertEquals(DiskClass.DISK_HDD, wanted());
    }

    private void run(DiskClass disks, ContentsOperation.Builder operation) {
        operation.getStorageClassBuilder().getDisksBuilder().setDiskClass(disks);
        Refusals.check(machine.run(operation.build()).getRefusal());
    }

    private DiskClass wanted() {
        try (ContentsView view = machine.view()) {
            return WantedClass.of(view.cluster(), view.chunk(new ChunkId(1)).orElseThrow(), Instant.EPOCH);
        }
    }
}
