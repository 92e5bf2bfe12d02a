package io.dbfs.cluster.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.SetContentsOperation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The outcome of an operation without extents tells a mount whether the operation created the version. */
final class ResizeOutcomeTest {
    private static final long INODE = 5;

    @Test
    void theOutcomeSaysWhetherTheSizeHasChanged() {
        List<ContentsOutcome> outcomes = outcomes(Machine.atLevel(FeatureLevel.RELEASE_0_4));
        assertTrue(outcomes.stream().allMatch(ContentsOutcome::hasResized));
        assertEquals(
                List.of(true, false, true, false, true),
                outcomes.stream().map(ContentsOutcome::getResized).toList());
    }

    @Test
    void outcomesAreUnchangedBeforeFinalization() {
        assertTrue(outcomes(Machine.atLevel(FeatureLevel.RELEASE_0_4 - 1)).stream()
                .noneMatch(ContentsOutcome::hasResized));
    }

    private static List<ContentsOutcome> outcomes(Machine machine) {
        return List.of(
                truncate(machine, 10),
                truncate(machine, 10),
                extend(machine, 20),
                extend(machine, 15),
                truncate(machine, 0));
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
