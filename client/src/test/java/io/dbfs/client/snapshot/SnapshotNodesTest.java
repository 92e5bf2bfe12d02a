package io.dbfs.client.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.kept.KeptStore;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SnapshotNodesTest {
    private final SnapshotNodes nodes = new SnapshotNodes(-2, KeptStore.NONE);

    private static SnapshotNodes.Node node(long epoch, long inode) {
        return new SnapshotNodes.Node(new SnapshotNodes.View(epoch, InodeId.ROOT, "s"), new InodeId(inode));
    }

    @Test
    void numbersStandForTheirInodesAlsoAfterRestoresHaveSkippedAhead() {
        for (long inode : List.of(1L, (1L << 36) + 1, (300L << 40) + 1)) {
            InodeId id = nodes.id(node(7, inode));
            assertTrue(SnapshotNodes.contains(id));
            assertFalse(SnapshotNodes.contains(new InodeId(inode)));
            assertEquals(node(7, inode), nodes.node(id));
        }
        assertFalse(SnapshotNodes.contains(InodeId.TRANSFERS));
    }

    @Test
    void onlyTheLeastRecentlyUsedViewsAreForgotten() {
        InodeId used = nodes.id(node(1, 5));
        InodeId unused = nodes.id(node(2, 5));
        for (int epoch = 3; epoch < SnapshotNodes.VIEWS_MAX + 3; epoch++) {
            nodes.id(node(epoch, 5));
            assertEquals(node(1, 5), nodes.node(used));
        }
        assertEquals(
                Errno.ESTALE,
                assertThrows(FsException.class, () -> nodes.node(unused)).errno());
    }
}
