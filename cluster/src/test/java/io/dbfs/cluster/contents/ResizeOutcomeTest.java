package io.dbfs.cluster.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.SetContentsOperation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The outcome of an operation without extents tells a mount whether the operation created the version. */
final class ResizeOutcomeTest {
    private static final long INODE = 5;

    @Test
    void onlyAChangeOfTheSizeIsReported() {
        assertEquals(List.of(true, false, true, false, true), resized(Machine.atLevel(FeatureLevel.RELEASE_0_4)));
    }

    @Test
    void outcomesAreUnchangedBeforeFinalization() {
        assertEquals(
                List.of(false, false, false, false, false), resized(Machine.atLevel(FeatureLevel.RELEASE_0_4 - 1)));
    }

    private static List<Boolean> resized(Machine machine) {
        return Stream.of(
                        truncate(machine, 10),
                        truncate(machine, 10),
                        extend(machine, 20),
                        extend(machine, 15),
                        truncate(machine, 0))
                .map(ContentsOutcome::getResized)
                .toList();
    }

    private static ContentsOutcome truncate(Machine machine, long size) {
        return machine.run(ContentsOperation.newBuilder()
                .setSetContents(
                        SetContentsOperation.newBuilder().setInode(INODE).setSize(size))
                .build());
    }

    private static ContentsOutcome extend(Machine machine, long size) {
        return machine.commit(CommitOperation.newBuilder().setInode(INODE).setMinSize(size));
    }
}
