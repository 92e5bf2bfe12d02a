package io.dbfs.admin.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ReadDirectoryReply;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The traversal of {@code dbfs policy set -R}, in a tree of three levels with 100 subdirectories in each directory. */
final class DirectoryBatchesTest {
    private static final long TOP = 1;
    private static final int WIDTH = 100;
    private static final int BATCH = 10;
    private static final long FIRST_LEAF = WIDTH * WIDTH;

    private final Set<Long> visited = new HashSet<>();
    private final Set<Long> unread = new HashSet<>();

    @Test
    void eachDirectoryIsVisitedBeforeItIsReadAndFewAreKept() {
        long count = DirectoryBatches.visit(TOP, BATCH, this::read, this::visit);

        assertEquals(1 + WIDTH + WIDTH * WIDTH, count);
        assertEquals(count, visited.size());
        assertEquals(Set.of(), unread);
    }

    /** Unlike a new directory, it does not inherit the policy. */
    @Test
    void aDirectoryThatIsRenamedDuringTheScanIsVisited() {
        DirectoryBatches.Pages renaming = (directory, afterCookie) -> read(directory, afterCookie).toBuilder()
                .setLastCookie(afterCookie == 0 ? WIDTH - 1 : WIDTH)
                .build();

        assertEquals(1 + WIDTH + WIDTH * WIDTH, DirectoryBatches.visit(TOP, BATCH, renaming, this::visit));
    }

    private void visit(List<Long> batch) {
        assertTrue(batch.size() <= BATCH, batch::toString);
        visited.addAll(batch);
        unread.addAll(batch);
        assertTrue(unread.size() <= 4 * BATCH, unread.size() + " directories wait");
    }

    private ReadDirectoryReply read(long directory, long afterCookie) {
        assertTrue(visited.contains(directory));
        unread.remove(directory);
        long entries = directory < FIRST_LEAF ? WIDTH : 0;
        long end = Math.min(entries, afterCookie + BATCH);
        ReadDirectoryReply.Builder page = ReadDirectoryReply.newBuilder().setEnd(end == entries);
        for (long at = afterCookie; at < end; at++) {
            page.addEntries(DirectoryEntry.newBuilder()
                    .setInodeId(directory * WIDTH + at)
                    .setType(InodeType.DIRECTORY)
                    .setCookie(at + 1));
        }
        return page.build();
    }
}
