package io.dbfs.services.file;

import io.dbfs.client.snapshot.DirectoryWalk.Child;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.FinalLink;
import io.dbfs.services.path.PathWalker.Place;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Deletes names: one, or a tree from the leaves up. Thread-safe. */
public final class Removal {
    private final FileStore files;

    public Removal(FileStore files) {
        this.files = files;
    }

    /**
     * unlink(2), rmdir(2) or, with {@code recursive}, rm -r; returns the number of deleted names.
     *
     * @param cancelled stops the deletion of a tree when it returns true
     * @throws FsException for the first entry that was refused, after the rest of the tree has been deleted
     */
    public long delete(ServiceUser user, FilePath path, boolean recursive, BooleanSupplier cancelled) {
        try (References references = new References(files.fileSystem())) {
            Place place = files.paths().place(user, path, FinalLink.NO_FOLLOW, references);
            Attributes found = place.entry()
                    .orElseThrow(() -> new FsException(Errno.ENOENT, path + ": no such file or directory"));
            Name name = place.requireName();
            // Unlike rm(1), leave the contents alone if the directory itself may not be removed.
            files.permissions().requireRemovable(user, place.directory(), found);
            long below = recursive && mayEnter(user, found) ? new Contents(user, path, found).delete(cancelled) : 0;
            try {
                remove(user, place.directory(), name, found);
            } catch (FsException e) {
                throw new FsException(e.errno(), "cannot remove " + path + ": " + e.explanation(), e);
            }
            return below + 1;
        }
    }

    private boolean mayEnter(ServiceUser user, Attributes entry) {
        return entry.type() == InodeType.DIRECTORY
                && files.permissions().allows(user, entry, Permissions.READ | Permissions.EXECUTE);
    }

    private void remove(ServiceUser user, Attributes directory, Name name, Attributes entry) {
        files.permissions().requireRemovable(user, directory, entry);
        if (entry.type() == InodeType.DIRECTORY) {
            files.fileSystem().removeDirectory(user.caller(), directory.inode(), name);
        } else {
            files.fileSystem().unlink(user.caller(), directory.inode(), name);
        }
    }

    /** The deletion of everything below a directory. It works by inode, so a concurrent rename cannot redirect it to another tree. */
    private final class Contents {
        private static final Set<Errno> REFUSALS =
                Set.of(Errno.EACCES, Errno.EPERM, Errno.ENOTEMPTY, Errno.ENOTDIR, Errno.EISDIR, Errno.EBUSY);

        private final ServiceUser user;
        private final TreeCursor tree;
        private long deleted;
        private long remaining;
        private @Nullable FsException firstRefusal;

        Contents(ServiceUser user, FilePath path, Attributes top) {
            this.user = user;
            this.tree = new TreeCursor(files.fileSystem(), path, top, 0);
        }

        long delete(BooleanSupplier cancelled) {
            for (Optional<Child> child = tree.next(); child.isPresent() || !tree.isAtTop(); child = tree.next()) {
                if (cancelled.getAsBoolean()) {
                    throw new FsException(Errno.ECANCELED, "the client has cancelled the deletion");
                }
                if (child.isPresent() && mayEnter(user, child.get().attributes())) {
                    tree.enter(child.get());
                } else {
                    delete(child.orElseGet(tree::leave));
                }
            }
            if (firstRefusal != null) {
                throw new FsException(
                        firstRefusal.errno(),
                        firstRefusal.getMessage() + " (deleted: " + deleted + ", remaining: " + remaining + ")");
            }
            return deleted;
        }

        private void delete(Child child) {
            try {
                remove(user, tree.directory(), child.name(), child.attributes());
                deleted++;
            } catch (FsException e) {
                if (REFUSALS.contains(e.errno())) {
                    if (remaining++ == 0) {
                        firstRefusal = new FsException(
                                e.errno(), "cannot remove " + tree.path(child) + ": " + e.explanation());
                    }
                } else if (e.errno() != Errno.ENOENT) {
                    throw e;
                }
            }
        }
    }
}
