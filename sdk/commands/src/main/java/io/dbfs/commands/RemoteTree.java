package io.dbfs.commands;

import com.google.protobuf.ByteString;
import io.dbfs.files.FileInfo;
import io.dbfs.files.ListPart;
import io.dbfs.services.client.FilesClient;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A depth-first traversal of a DBFS directory by inode. It reads pages on demand and keeps them only for the deepest levels. */
public final class RemoteTree {
    private static final int BUFFERED_LEVELS = 8;

    private final FilesClient client;
    private final List<Level> levels = new ArrayList<>();

    /** A file and where it was found. */
    public record Found(TreePath path, FileInfo info) {
        /** Returns the attributes with the full path. */
        public FileInfo described() {
            return info.toBuilder().setPath(path.toBytes()).build();
        }
    }

    public RemoteTree(FilesClient client) {
        this.client = client;
    }

    /** Makes a directory the current one. */
    public void enter(Found directory) {
        if (levels.size() >= BUFFERED_LEVELS) {
            levels.get(levels.size() - BUFFERED_LEVELS).dropPage();
        }
        levels.add(new Level(directory));
    }

    /** Whether all directories that were entered have been left. */
    public boolean isDone() {
        return levels.isEmpty();
    }

    /** Returns the next entry of the current directory. At its end, or if it cannot be read, the directory is left. */
    public Optional<Found> next() {
        Level level = levels.remove(levels.size() - 1);
        if (level.page.isEmpty() && level.more) {
            ListPart part = client.listPage(level.directory.path().location(), level.cursor, level.endCursor);
            level.endCursor = part.getEndCursor();
            level.page.addAll(part.getEntriesList());
            level.more = part.getMore();
        }
        FileInfo entry = level.page.poll();
        if (entry == null) {
            return Optional.empty();
        }
        levels.add(level);
        level.cursor = entry.getCursor();
        return Optional.of(new Found(
                level.directory
                        .path()
                        .child(lastName(entry.getPath()), level.directory.info().getInode()),
                entry));
    }

    private static ByteString lastName(ByteString path) {
        int start = path.size();
        while (start > 0 && path.byteAt(start - 1) != '/') {
            start--;
        }
        return path.substring(start);
    }

    private static final class Level {
        private final Found directory;
        private Deque<FileInfo> page = new ArrayDeque<>();
        private long cursor;
        private long endCursor;
        private boolean more = true;

        Level(Found directory) {
            this.directory = directory;
        }

        void dropPage() {
            // A gateway before 0.3.0 gives no cursor from which the page could be read again.
            if (cursor != 0) {
                more |= !page.isEmpty();
                page = new ArrayDeque<>();
            }
        }
    }
}
