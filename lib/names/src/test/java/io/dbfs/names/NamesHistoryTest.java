package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.machine.memory.SnapshotModel;
import io.dbfs.names.state.NamesTables;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.TouchInodesOperation;
import io.dbfs.testing.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Snapshots of the namespace under random operations. */
final class NamesHistoryTest {
    private static final List<Integer> VERSIONED = List.of(2, 3, 4, 5, 11, 13);

    @Test
    void everySnapshotEqualsAFullCopyExceptForAccessTimes() {
        SplittableRandom random = new SplittableRandom(Seeds.ofRun());
        RandomOperations operations = new RandomOperations(random);
        try (NamesFixture names = new NamesFixture()) {
            SnapshotModel model = new SnapshotModel(
                    names.group(),
                    NamesTables.HISTORY,
                    VERSIONED,
                    (key, value) -> NamesTables.INODES
                            .valueOf(key, value)
                            .map(inode ->
                                    inode.toBuilder().clearAtimeNanos().build().toByteArray())
                            .orElse(value));
            for (int step = 0; step < 2500; step++) {
                operations.add(names.run(operations.next()));
                model.step(random);
            }
            model.deleteAll();
        }
    }

    @Test
    void readingATreeSavesNothing() {
        try (NamesFixture names = new NamesFixture()) {
            long directory = names.directory(NamesFixture.ROOT, "d");
            new SnapshotModel(names.group(), NamesTables.HISTORY, VERSIONED, (key, value) -> value).take();
            names.run(NameOperation.newBuilder()
                    .setTouch(TouchInodesOperation.newBuilder()
                            .addAccesses(TouchInodesOperation.Access.newBuilder()
                                    .setInode(directory)
                                    .setAtimeNanos(Long.MAX_VALUE))));
            assertEquals(Long.MAX_VALUE, names.inode(directory).getAtimeNanos());
            assertEquals(0, names.read(reader -> reader.snapshots().summary()).getMetadataBytes());
        }
    }
}
