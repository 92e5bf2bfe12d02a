package io.dbfs.services.file;

import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Entry;
import io.dbfs.common.fs.HandleId;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.References;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A depth-first traversal by inode, which the caller steers. It needs a name and a position for each level, and keeps pages of entries only
 * for the deepest levels. Not thread-safe.
 */
final class TreeCursor {
    /** The levels take about 2 MiB at this depth, and a path of the longest names still fits into a message. */
    private static final int DEPTH_MAX = 4096;

    private static final int PAGE_ENTRIES = 1000;
    private static final int BUFFERED_LEVELS = 8;

    private final FileStore files;
    private final FileSystem fileSystem;
    private final List<Level> levels = new ArrayList<>();
    private final List<Name> names;

    /** An entry of the current directory, and the position after it. */
    record Child(Name name, Attributes attributes, long cookie) {}

    /** Starts in the directory {@code top}, after the entry at {@code cookie}, or at the first one if that is 0. */
    TreeCursor(FileStore files, FilePath path, Attributes top, long cookie) {
        this.files = files;
        this.fileSystem = files.fileSystem();
        this.names = new ArrayList<>(path.names());
        levels.add(new Level(top, cookie));
    }

    /** Returns the next entry of the current directory, or empty at its end. */
    Optional<Child> next() {
        Level level = current();
        while (level.page.isEmpty() && !level.complete) {
            read(level);
        }
        Optional<Child> child = Optional.ofNullable(level.page.poll());
        child.ifPresent(found -> level.cookie = found.cookie());
        return child;
    }

    /**
     * Makes a subdirectory the current directory.
     *
     * @throws FsException ENAMETOOLONG if it is more than {@link #DEPTH_MAX} levels below the top
     */
    void enter(Child directory) {
        if (levels.size() > DEPTH_MAX) {
            throw new FsException(
                    Errno.ENAMETOOLONG,
                    "the tree has more than " + DEPTH_MAX + " levels, which is the limit of a gateway; use a mount");
        }
        if (levels.size() >= BUFFERED_LEVELS) {
            levels.get(levels.size() - BUFFERED_LEVELS).dropPage();
        }
        levels.add(new Level(directory.attributes(), 0));
        names.add(directory.name());
    }

    /** Returns to the parent of the current directory, which must not be the top, and returns the directory that was left. */
    Child leave() {
        Attributes left = levels.remove(levels.size() - 1).directory;
        return new Child(names.remove(names.size() - 1), left, current().cookie);
    }

    boolean isAtTop() {
        return levels.size() == 1;
    }

    Attributes directory() {
        return current().directory;
    }

    /** Returns the path of an entry of the current directory. */
    FilePath path(Child child) {
        return new FilePath(names).resolve(child.name());
    }

    private Level current() {
        return levels.get(levels.size() - 1);
    }

    private void read(Level level) {
        InodeId directory = level.directory.inode();
        Page sink = new Page();
        HandleId handle = fileSystem.openDirectory(Caller.ROOT, directory);
        try {
            fileSystem.readDirectory(Caller.ROOT, directory, handle, level.cookie, sink);
        } finally {
            fileSystem.releaseDirectory(directory, handle);
        }
        try (References references = new References(fileSystem)) {
            for (Listed listed : sink.entries) {
                listed.entry
                        .map(references::add)
                        .or(() -> files.paths().lookup(directory, listed.name, references))
                        .ifPresent(found -> level.page.add(new Child(listed.name, found, listed.cookie)));
            }
        }
        level.complete = sink.entries.size() < PAGE_ENTRIES;
        if (level.page.isEmpty() && !level.complete) {
            // All entries were deleted in the meantime.
            level.cookie = sink.entries.get(PAGE_ENTRIES - 1).cookie;
        }
    }

    private static final class Level {
        private final Attributes directory;
        private Deque<Child> page = new ArrayDeque<>();
        private long cookie;
        private boolean complete;

        Level(Attributes directory, long cookie) {
            this.directory = directory;
            this.cookie = cookie;
        }

        void dropPage() {
            complete &= page.isEmpty();
            page = new ArrayDeque<>();
        }
    }

    private record Listed(Name name, long cookie, Optional<Entry> entry) {}

    private static final class Page implements DirectorySink {
        private final List<Listed> entries = new ArrayList<>();

        @Override
        public boolean offer(byte[] name, InodeId inode, InodeType type, long cookie, Optional<Entry> entry) {
            if (entries.size() == PAGE_ENTRIES) {
                return false;
            }
            if (!Listing.isDots(name)) {
                entries.add(new Listed(Name.of(name), cookie, entry));
            }
            return true;
        }

        @Override
        public boolean wantsEntries() {
            return true;
        }
    }
}
