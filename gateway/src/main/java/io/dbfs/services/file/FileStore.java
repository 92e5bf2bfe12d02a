package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.InodeAccess;
import io.dbfs.common.access.SetIdRules;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.FinalLink;
import io.dbfs.services.path.PathWalker;
import io.dbfs.services.path.PathWalker.Place;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.services.path.SnapshotInodeNumbers;
import io.dbfs.services.path.VisiblePaths;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/** Operations on paths, with the permissions and the effects that they have through a mount. Thread-safe; all methods block. */
public final class FileStore {
    private static final int PERMISSIONS = 07777;

    private final FileSystem fileSystem;
    private final DownloadCache downloads;
    private final boolean streams;
    private final Permissions permissions;
    private final PathWalker paths;

    /**
     * @param downloads keeps downloaded files
     * @param streams whether bytes are passed on as they arrive, see {@link StoredFile}
     */
    public FileStore(FileSystem fileSystem, DownloadCache downloads, boolean streams) {
        this.fileSystem = fileSystem;
        this.downloads = downloads;
        this.streams = streams;
        this.permissions = new Permissions(fileSystem);
        this.paths = new PathWalker(fileSystem, permissions);
    }

    /** The paths that changes below a directory have, as a user sees them; fails as opendir(3). */
    public VisiblePaths visiblePaths(ServiceUser user, FilePath path) {
        InodeId top = Listing.directory(this, user, path);
        if (SnapshotInodeNumbers.isInSnapshot(top)) {
            throw new FsException(
                    Errno.EINVAL,
                    path
                            + " is in a snapshot, and only live files can be watched or searched; list it recursively instead");
        }
        return new VisiblePaths(fileSystem.owners(), permissions, user, top, path);
    }

    FileSystem fileSystem() {
        return fileSystem;
    }

    /** A file that is transferred. */
    FileAccess transferred(FileAccess file) {
        return streams ? file : new StoredFile(file);
    }

    Permissions permissions() {
        return permissions;
    }

    /** Resolves paths as the operations of this store do. */
    public PathWalker paths() {
        return paths;
    }

    /** Returns the attributes and tags of a path, as stat(2) or lstat(2) would. */
    public FileEntry stat(ServiceUser user, FilePath path, FinalLink finalLink) {
        try (References references = new References(fileSystem)) {
            return describe(user, path, paths.find(user, path, finalLink, references));
        }
    }

    /** Gateway extensions are compiled against this signature. */
    public FileEntry stat(ServiceUser user, FilePath path, boolean follows) {
        return stat(user, path, FinalLink.of(follows));
    }

    /** Reading extended attributes needs read permission for the file: xattr(7). */
    private FileEntry describe(ServiceUser user, FilePath path, Attributes found) {
        boolean readable = permissions.allows(user, found, Permissions.READ);
        return new FileEntry(
                path,
                SnapshotInodeNumbers.forClient(fileSystem, found),
                target(found),
                readable ? Tags.of(fileSystem, found.inode()) : Map.of());
    }

    ByteString target(Attributes found) {
        return found.type() == InodeType.SYMLINK
                ? ByteString.copyFrom(fileSystem.readLink(Caller.ROOT, found.inode()))
                : ByteString.EMPTY;
    }

    /** Opens a regular file for reading; EISDIR, EINVAL for what has no contents. */
    public Download download(ServiceUser user, FilePath path) {
        try (References references = new References(fileSystem)) {
            Attributes found = paths.find(user, path, FinalLink.FOLLOW, references);
            permissions.require(user, found, Permissions.READ);
            return new Download(
                    path,
                    transferred(FileAccess.toRead(
                            fileSystem, user.caller(), regular(path, found).inode())),
                    downloads);
        }
    }

    /** Returns the check that a stream repeats after it has opened {@code inode} at {@code path}. */
    public StreamAccess streamAccess(ServiceUser user, FilePath path, InodeId inode) {
        return new StreamAccess(this, user, path, inode);
    }

    /** Fails with EACCES if a user may not create or replace a file at a path. */
    public void requireWritable(ServiceUser user, FilePath path) {
        try (References references = new References(fileSystem)) {
            permissions.requireCreate(
                    user, paths.place(user, path, FinalLink.FOLLOW, references).directory());
        }
    }

    private static Attributes regular(FilePath path, Attributes found) {
        if (found.type() == InodeType.DIRECTORY) {
            throw new FsException(Errno.EISDIR, path + " is a directory");
        }
        if (found.type() != InodeType.REGULAR) {
            throw new FsException(Errno.EINVAL, path + " has no contents");
        }
        return found;
    }

    /** Writes at an offset; returns when the bytes are on the disks of two nodes. */
    public FileEntry write(ServiceUser user, FilePath path, long offset, ByteString data) {
        return change(user, path, found -> {
            try (FileAccess file = FileAccess.toWrite(fileSystem, found.inode())) {
                write(user, file, offset, data);
            }
        });
    }

    /** Writes at the end, atomically with other appends. */
    public FileEntry append(ServiceUser user, FilePath path, ByteString data) {
        return change(user, path, found -> {
            try (FileAccess file = FileAccess.toAppend(fileSystem, found.inode())) {
                write(user, file, 0, data);
            }
        });
    }

    private void write(ServiceUser user, FileAccess file, long offset, ByteString data) {
        if (data.isEmpty()) {
            return;
        }
        Attributes before = file.attributes();
        int mode = SetIdRules.afterWrite(user.fileUser(), permissions.of(before));
        if (mode != before.mode()) {
            fileSystem.setAttributes(
                    user.caller(), file.inode(), Optional.empty(), AttributeChange.NONE.withMode(mode));
        }
        // In one piece: an append is atomic.
        file.write(offset, ByteBuffer.wrap(data.toByteArray()));
        file.sync();
    }

    /** Truncates or extends a file. */
    public FileEntry truncate(ServiceUser user, FilePath path, long sizeBytes) {
        return change(user, path, found -> setAttributes(user, found, AttributeChange.NONE.withSizeBytes(sizeBytes)));
    }

    private FileEntry change(ServiceUser user, FilePath path, Change change) {
        try (References references = new References(fileSystem)) {
            Attributes found = regular(path, paths.find(user, path, FinalLink.FOLLOW, references));
            permissions.require(user, found, Permissions.WRITE);
            change.apply(found);
            return describe(user, path, fileSystem.getAttributes(Caller.ROOT, found.inode(), Optional.empty()));
        }
    }

    private interface Change {
        void apply(Attributes found);
    }

    /** Checks and applies a change of attributes, with its effect on the set-id bits. */
    Attributes setAttributes(ServiceUser user, Attributes inode, AttributeChange change) {
        permissions.requireLive(inode);
        InodeAccess before = permissions.of(inode);
        AccessRules.requireChange(user.fileUser(), before, change);
        return fileSystem.setAttributes(
                user.caller(),
                inode.inode(),
                Optional.empty(),
                SetIdRules.withEffects(user.fileUser(), before, change));
    }

    /** chmod(2). */
    public FileEntry setMode(ServiceUser user, FilePath path, int mode) {
        try (References references = new References(fileSystem)) {
            Attributes found = paths.find(user, path, FinalLink.FOLLOW, references);
            if (found.type() == InodeType.SYMLINK) {
                throw new FsException(Errno.ELOOP, path + " is a symbolic link");
            }
            AttributeChange change = AttributeChange.NONE.withMode(mode & PERMISSIONS);
            return describe(user, path, setAttributes(user, found, change));
        }
    }

    /** Sets the mode and owner as {@code cp -p} does. */
    public FileEntry preserve(ServiceUser user, FilePath path, CopiedAttributes source) {
        try (References references = new References(fileSystem)) {
            return describe(
                    user,
                    path,
                    source.applyTo(this, user, paths.find(user, path, FinalLink.FOLLOW, references), Optional.empty()));
        }
    }

    /** utimensat(2) with a modification time, in nanoseconds since the epoch. */
    public FileEntry setMtime(ServiceUser user, FilePath path, long mtimeNanos) {
        try (References references = new References(fileSystem)) {
            Attributes found = paths.find(user, path, FinalLink.FOLLOW, references);
            AttributeChange change = AttributeChange.NONE.withMtime(TimeChange.to(mtimeNanos));
            return describe(user, path, setAttributes(user, found, change));
        }
    }

    /** Sets tags; an empty value deletes one. */
    public FileEntry setTags(ServiceUser user, FilePath path, Map<String, ByteString> tags) {
        try (References references = new References(fileSystem)) {
            Attributes found = paths.find(user, path, FinalLink.FOLLOW, references);
            if (found.type() == InodeType.SYMLINK) {
                throw new FsException(Errno.ELOOP, path + " is a symbolic link");
            }
            permissions.requireLive(found);
            Tags.requireWrite(user.fileUser(), permissions.of(found));
            Tags.change(fileSystem, found.inode(), tags);
            return describe(user, path, found);
        }
    }

    /** rename(2); replaces a file. */
    public FileEntry rename(ServiceUser user, FilePath from, FilePath to) {
        try (References references = new References(fileSystem)) {
            Place source = paths.place(user, from, FinalLink.NO_FOLLOW, references);
            Place target = paths.place(user, to, FinalLink.NO_FOLLOW, references);
            Attributes moved = source.entry()
                    .orElseThrow(() -> new FsException(Errno.ENOENT, from + ": no such file or directory"));
            permissions.requireLive(moved);
            permissions.requireLive(target.entry().orElse(target.directory()));
            boolean staysInDirectory =
                    source.directory().inode().equals(target.directory().inode());
            // As in Linux, a rename onto the same inode does nothing and needs no permission.
            if (target.entry()
                            .filter(entry -> entry.inode().equals(moved.inode()))
                            .isPresent()
                    && target.name().isPresent()) {
                return describe(user, to, moved);
            }
            try {
                AccessRules.requireRename(
                        user.fileUser(),
                        permissions.of(source.directory()),
                        permissions.of(moved),
                        staysInDirectory ? Optional.empty() : Optional.of(permissions.of(target.directory())),
                        target.entry().map(permissions::of));
            } catch (FsException refusal) {
                requireNotNested(source, target, references);
                throw refusal;
            }
            fileSystem.rename(
                    user.caller(),
                    source.directory().inode(),
                    source.requireName(),
                    target.directory().inode(),
                    target.requireName(),
                    RenameMode.REPLACE);
            if (moved.type() == InodeType.DIRECTORY && !staysInDirectory) {
                paths.forgetAncestors();
            }
            return describe(user, to, fileSystem.getAttributes(Caller.ROOT, moved.inode(), Optional.empty()));
        }
    }

    /** Linux reports these errors of a rename before all others. The supernode finds them in a rename that is permitted. */
    private void requireNotNested(Place source, Place target, References references) {
        if (source.entry()
                .filter(moved -> paths.contains(moved, target.directory(), references))
                .isPresent()) {
            throw new FsException(Errno.EINVAL, "a directory cannot be moved into itself");
        }
        if (target.entry()
                .filter(replaced -> paths.contains(replaced, source.directory(), references))
                .isPresent()) {
            throw new FsException(Errno.ENOTEMPTY, "the target contains the source");
        }
    }
}
