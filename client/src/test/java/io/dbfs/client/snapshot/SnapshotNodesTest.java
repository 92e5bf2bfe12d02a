package io.dbfs.client.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.takeover.SnapshotViewRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.MemoryImage;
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
            assertTrue(nodes.contains(id));
            assertTrue(id.value() < 1L << 53, id + " is exact as a double");
            assertFalse(nodes.contains(new InodeId(inode)));
            assertEquals(node(7, inode), nodes.node(id));
        }
        assertFalse(nodes.contains(InodeId.TRANSFERS));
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

    @Test
    void theNumbersOfEarlierDaemonsStayValidIncludingTheLongOnesOfRelease03() {
        MemoryImage memory = new MemoryImage(1 << 20);
        var _ = new SnapshotViewRecords(KeptStore.open(memory))
                .add(new SnapshotViewRecords.Numbered(9, 7, InodeId.ROOT, "s", 16, 0));
        InodeId old = new InodeId((1L << 62) | (9L << 36) | 5);
        SnapshotNodes.Node file = node(7, (1L << 40) + 5);
        InodeId current = new SnapshotNodes(8, KeptStore.open(memory)).id(file);

        SnapshotNodes successor = new SnapshotNodes(100, KeptStore.open(memory));

        assertTrue(successor.contains(old));
        assertEquals(file, successor.node(old));
        assertEquals(file, successor.node(current));
        assertEquals(current, successor.id(file));
        assertTrue(current.value() < 1L << 53);
    }
}
