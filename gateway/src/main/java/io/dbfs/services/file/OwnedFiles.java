package io.dbfs.services.file;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.OwnerIndex;
import io.dbfs.common.fs.OwnerIndex.Owned;
import io.dbfs.common.fs.OwnerIndex.Page;
import io.dbfs.common.fs.OwnerIndex.Position;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.services.path.VisiblePaths;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the entries of a recursive {@link Listing} that one user owns, in inode order, using the owner index. */
public final class OwnedFiles implements FilePages {
    private final FileStore files;
    private final OwnerIndex index;
    private final int owner;
    private final VisiblePaths paths;
    /** Read, but not described yet. */
    private final Deque<Owned> page = new ArrayDeque<>();

    private Optional<Position> next = Optional.empty();

    private OwnedFiles(FileStore files, int owner, VisiblePaths paths) {
        this.files = files;
        this.index = files.fileSystem().owners();
        this.owner = owner;
        this.paths = paths;
        read();
    }

    /**
     * Starts a listing. While the names of an earlier release are being indexed, it falls back to a slower directory
     * traversal.
     *
     * @throws FsException as {@link Listing}; EPERM if the user is neither root nor the owner
     */
    public static FilePages below(FileStore files, ServiceUser user, FilePath path, int owner) {
        if (!user.isRoot() && user.uid() != owner) {
            throw new FsException(
                    Errno.EPERM,
                    "user " + Integer.toUnsignedString(user.uid()) + " may not list the files of user "
                            + Integer.toUnsignedString(owner));
        }
        VisiblePaths paths = files.visiblePaths(user, path);
        try {
            return new OwnedFiles(files, owner, paths);
        } catch (FsException e) {
            if (e.errno() != Errno.EBUSY) {
                throw e;
            }
            return new Walk(new Listing(files, user, path, /* recursive= */ true), owner);
        }
    }

    private void read() {
        Cancellation.check();
        Page read = index.list(owner, next);
        page.addAll(read.names());
        paths.load(page.stream().map(Owned::directory).toList());
        next = read.next();
    }

    @Override
    public InodeId top() {
        return paths.top();
    }

    @Override
    public List<FileEntry> next() {
        while (true) {
            List<FileEntry> entries = describeSome();
            if (!entries.isEmpty() || next.isEmpty()) {
                return entries;
            }
            read();
        }
    }

    private List<FileEntry> describeSome() {
        List<FileEntry> entries = new ArrayList<>();
        for (long bytes = 0; bytes < PAGE_BYTES && !page.isEmpty(); ) {
            Owned name = page.remove();
            Optional<FilePath> path = paths.entry(name.directory(), name.name());
            if (path.isPresent()) {
                bytes += FilePages.addUnlessDeleted(
                        entries,
                        () -> new FileEntry(path.get(), name.attributes(), files.target(name.attributes()), Map.of()));
            }
        }
        return entries;
    }

    @Override
    public void close() {
        // Nothing is open between two pages.
    }

    private record Walk(Listing all, int owner) implements FilePages {
        @Override
        public InodeId top() {
            return all.top();
        }

        @Override
        public List<FileEntry> next() {
            while (true) {
                List<FileEntry> page = all.next();
                List<FileEntry> owned = page.stream()
                        .filter(entry -> entry.attributes().uid() == owner)
                        .toList();
                if (!owned.isEmpty() || page.isEmpty()) {
                    return owned;
                }
            }
        }

        @Override
        public void close() {
            all.close();
        }
    }
}
