package io.dbfs.admin.tree;

import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ReadDirectoryReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Visits the directories of a tree in batches. The traversal is depth-first, and so keeps at most two batches for each
 * level.
 */
final class DirectoryBatches {
    /** Reads the page of a directory that follows a cookie, or the first one for 0. */
    interface Pages {
        ReadDirectoryReply read(long directory, long afterCookie);
    }

    private record Position(long directory, long afterCookie) {}

    private DirectoryBatches() {}

    /**
     * Passes each directory to {@code visitor} before it is read, so that subdirectories that are created in the meantime
     * inherit what the visitor has set. Returns the number of directories.
     */
    static long visit(long top, int batchMax, Pages pages, Consumer<List<Long>> visitor) {
        Deque<Position> unread = new ArrayDeque<>();
        List<Long> found = new ArrayList<>(List.of(top));
        long count = 0;
        while (!found.isEmpty()) {
            for (int at = 0; at < found.size(); at += batchMax) {
                visitor.accept(List.copyOf(found.subList(at, Math.min(found.size(), at + batchMax))));
            }
            count += found.size();
            found.forEach(directory -> unread.push(new Position(directory, 0)));
            found.clear();
            while (!unread.isEmpty() && found.size() < batchMax) {
                readNext(unread, pages, found);
            }
        }
        return count;
    }

    private static void readNext(Deque<Position> unread, Pages pages, List<Long> found) {
        Position position = unread.pop();
        ReadDirectoryReply page = pages.read(position.directory(), position.afterCookie());
        for (DirectoryEntry entry : page.getEntriesList()) {
            if (entry.getType() == InodeType.DIRECTORY) {
                found.add(entry.getInodeId());
            }
        }
        if (!page.getEnd() && page.getEntriesCount() > 0) {
            unread.push(new Position(
                    position.directory(),
                    page.getEntries(page.getEntriesCount() - 1).getCookie()));
        }
    }
}
