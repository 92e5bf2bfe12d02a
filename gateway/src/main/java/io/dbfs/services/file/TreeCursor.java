package io.dbfs.services.file;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.client.snapshot.DirectoryWalk.Child;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ListingEnd;
import io.dbfs.services.path.FilePath;
import java.util.Optional;

/** A {@link DirectoryWalk} that knows its paths and has the depth limit of a gateway. Not thread-safe. */
public final class TreeCursor {
    /** The levels take about 2 MiB at this depth, and a path of the longest names still fits into a message. */
    private static final int DEPTH_MAX = 4096;

    private final FilePath top;
    private final DirectoryWalk walk;

    /** Starts in the directory {@code top}, after the entry at {@code cookie}, or at the first one if that is 0. */
    public TreeCursor(FileSystem fileSystem, FilePath path, Attributes top, long cookie) {
        this.top = path;
        this.walk = new DirectoryWalk(fileSystem, top, cookie);
    }

    /** Fails with ENAMETOOLONG if no subdirectory may be entered at this number of levels below the top. */
    public static void requireDepth(int levels) {
        if (levels >= DEPTH_MAX) {
            throw new FsException(
                    Errno.ENAMETOOLONG,
                    "the tree has more than " + DEPTH_MAX + " levels, which is the limit of a gateway; use a mount");
        }
    }

    /** Returns the next entry of the current directory, or empty at its end. */
    public Optional<Child> next() {
        return walk.next();
    }

    /** Makes a subdirectory the current directory; fails as {@link #requireDepth}. */
    public void enter(Child directory) {
        requireDepth(walk.path().size());
        walk.enter(directory);
    }

    /** Returns to the parent of the current directory, which must not be the top, and returns the directory that was left. */
    @CanIgnoreReturnValue
    public Child leave() {
        return walk.leave();
    }

    /** See {@link DirectoryWalk#end}. */
    ListingEnd end() {
        return walk.end();
    }

    public boolean isAtTop() {
        return walk.isAtTop();
    }

    public Attributes directory() {
        return walk.directory();
    }

    /** Returns the path of the current directory. */
    public FilePath path() {
        return top.resolve(walk.path());
    }

    /** Returns the path of an entry of the current directory. */
    public FilePath path(Child child) {
        return path().resolve(child.name());
    }
}
