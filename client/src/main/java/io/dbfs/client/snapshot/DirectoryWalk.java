package io.dbfs.client.snapshot;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.ListingEnd;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A depth-first traversal by inode, which the caller controls. It needs a name and a position for each level, and keeps
 * pages of entries only for the deepest levels. Permissions are not checked. Not thread-safe.
 */
public final class DirectoryWalk {
    private static final int PAGE_ENTRIES = 1000;
    private static final int BUFFERED_LEVELS = 8;

    private final FileSystem fileSystem;
    private final List<Level> levels = new ArrayList<>();
    private final List<Name> names = new ArrayList<>();

    /** An entry of the current directory, and the position after it. */
    public record Child(Name name, Attributes attributes, long cookie) {}

    /** Starts in the directory {@code top}, after the entry at {@code cookie}, or at the first one if that is 0. */
    public DirectoryWalk(FileSystem fileSystem, Attributes top, long cookie) {
        this.fileSystem = fileSystem;
        levels.add(new Level(top, cookie));
    }

    /** Returns the next entry of the current directory, or empty at its end. */
    public Optional<Child> next() {
        Level level = current();
        while (level.page.isEmpty() && !level.complete) {
            read(level);
        }
        Optional<Child> child = Optional.ofNullable(level.page.poll());
        child.ifPresent(found -> level.cookie = found.cookie());
        return child;
    }

    /** Makes a subdirectory the current directory. */
    public void enter(Child directory) {
        if (levels.size() >= BUFFERED_LEVELS) {
            levels.get(levels.size() - BUFFERED_LEVELS).dropPage();
        }
        levels.add(new Level(directory.attributes(), 0));
        names.add(directory.name());
    }

    /** Returns to the parent of the current directory, which must not be the top, and returns the directory that was left. */
    @CanIgnoreReturnValue
    public Child leave() {
        Attributes left = levels.remove(levels.size() - 1).directory;
        return new Child(names.remove(names.size() - 1), left, current().cookie);
    }

    /** Returns the end of the top directory. To continue an earlier listing, set it before the first entry is read. */
    public ListingEnd end() {
        return levels.get(0).end;
    }

    public boolean isAtTop() {
        return names.isEmpty();
    }

    public Attributes directory() {
        return current().directory;
    }

    /** Returns the names that lead from the top to the current directory. The list changes as the traversal continues. */
    public List<Name> path() {
        return Collections.unmodifiableList(names);
    }

    /** Returns the attributes of a directory's entry, without keeping a reference to it; empty if there is no such entry. */
    public static Optional<Attributes> lookup(FileSystem fileSystem, InodeId directory, Name name) {
        try {
            return Optional.of(forget(fileSystem, fileSystem.lookup(Caller.ROOT, directory, name)));
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Deletes a directory with everything in it. No other client may be changing it. */
    public static void deleteTree(FileSystem fileSystem, InodeId parent, Name name, Attributes directory) {
        DirectoryWalk walk = new DirectoryWalk(fileSystem, directory, 0);
        for (Optional<Child> next = walk.next(); next.isPresent() || !walk.isAtTop(); next = walk.next()) {
            if (next.isEmpty()) {
                Name left = walk.leave().name();
                fileSystem.removeDirectory(Caller.ROOT, walk.directory().inode(), left);
            } else if (next.get().attributes().type() == InodeType.DIRECTORY) {
                walk.enter(next.get());
            } else {
                fileSystem.unlink(
                        Caller.ROOT, walk.directory().inode(), next.get().name());
            }
        }
        fileSystem.removeDirectory(Caller.ROOT, parent, name);
    }

    /** Drops the reference that an entry has counted, and returns its attributes. */
    static Attributes forget(FileSystem fileSystem, FileSystem.Entry entry) {
        fileSystem.forget(entry.attributes().inode(), 1);
        return entry.attributes();
    }

    private Level current() {
        return levels.get(levels.size() - 1);
    }

    private void read(Level level) {
        InodeId directory = level.directory.inode();
        Page sink = new Page(level.end);
        HandleId handle = fileSystem.openDirectory(Caller.ROOT, directory);
        try {
            fileSystem.readDirectory(Caller.ROOT, directory, handle, level.cookie, sink);
        } finally {
            fileSystem.releaseDirectory(directory, handle);
            sink.entries.forEach(listed -> listed.attributes.ifPresent(found -> fileSystem.forget(found.inode(), 1)));
        }
        for (Listed listed : sink.entries) {
            listed.attributes
                    .or(() -> lookup(fileSystem, directory, listed.name))
                    .ifPresent(found -> level.page.add(new Child(listed.name, found, listed.cookie)));
        }
        level.complete = sink.entries.size() < PAGE_ENTRIES;
        if (level.page.isEmpty() && !level.complete) {
            // All entries were deleted in the meantime.
            level.cookie = sink.entries.get(PAGE_ENTRIES - 1).cookie;
        }
    }

    private static final class Level {
        private final Attributes directory;
        private final ListingEnd end = new ListingEnd();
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

    private record Listed(Name name, long cookie, Optional<Attributes> attributes) {}

    private static final class Page implements DirectorySink {
        private final List<Listed> entries = new ArrayList<>();
        private final ListingEnd end;

        Page(ListingEnd end) {
            this.end = end;
        }

        @Override
        public Optional<ListingEnd> end() {
            return Optional.of(end);
        }

        @Override
        public boolean offer(
                byte[] name, InodeId inode, InodeType type, long cookie, Optional<FileSystem.Entry> entry) {
            if (entries.size() == PAGE_ENTRIES) {
                return false;
            }
            boolean dots = name.length <= 2 && name[0] == '.' && name[name.length - 1] == '.';
            if (!dots) {
                entries.add(new Listed(Name.of(name), cookie, entry.map(FileSystem.Entry::attributes)));
            }
            return true;
        }

        @Override
        public boolean wantsEntries() {
            return true;
        }
    }
}
