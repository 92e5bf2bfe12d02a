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
import io.dbfs.common.access.SetIdRules;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.FinalLink;
import io.dbfs.services.path.PathWalker.Place;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Starts uploads, checks their destinations, and publishes each complete one as a {@link StagedFile}. Thread-safe. */
public final class Uploads {
    private static final int DEFAULT_MODE = 0644;
    private static final int DIRECTORY_MODE = 0755;
    private static final int MKDIR_BITS = 01777;
    private static final int TARGET_BYTES_MAX = 4095;

    private final FileStore files;
    private final FileSystem fileSystem;

    public Uploads(FileStore files) {
        this.files = files;
        this.fileSystem = files.fileSystem();
    }

    /**
     * Begins an upload that ends with this gateway: without {@link Upload#complete} nothing of it stays.
     *
     * @throws FsException if the file could not get its name either: EEXIST, EISDIR, EACCES, ENOENT, EDQUOT
     */
    public Upload begin(ServiceUser user, Destination destination) {
        try (References references = new References(fileSystem)) {
            Place place = requirePlace(user, destination, references);
            FileAccess file = create(user, destination, place);
            try {
                if (place.entry().isEmpty()
                        || fileSystem
                                .quotas()
                                .limitedDirectories(place.directory().inode())
                                .isEmpty()) {
                    // The filesystem charges each write to the directory in which the file was created.
                    return new Upload(
                            fileSystem, inode -> publish(user, destination, inode), destination, file, 0, size -> {});
                }
                return beginAside(user, destination, place, file);
            } catch (FsException e) {
                file.close();
                throw e;
            }
        }
    }

    /** Keeps a replacement among the transfers, so that a directory quota need not have room for both versions. */
    private Upload beginAside(ServiceUser user, Destination destination, Place place, FileAccess file) {
        StagedFile staged = StagedFile.unnamed(fileSystem, Caller.ROOT, file.inode());
        setAside(staged);
        file.atClose(staged::discard);
        Upload.Publisher publisher = inode -> {
            try (References references = new References(fileSystem)) {
                Place now = requirePlace(user, destination, references);
                copyAttributes(user, destination, now, inode);
                move(staged, now, destination);
            }
        };
        return new Upload(fileSystem, publisher, destination, file, 0, room(destination, place)::require);
    }

    private static void setAside(StagedFile staged) {
        try {
            staged.setAside();
        } catch (FsException e) {
            throw e.errno() == Errno.ENOENT ? sessionExpired(e) : e;
        }
    }

    /** Returns the quota checks for a transfer that continues. */
    UploadRoom room(ServiceUser user, Destination destination) {
        return new UploadRoom(fileSystem.quotas(), destination, () -> {
            try (References references = new References(fileSystem)) {
                return room(destination, requirePlace(user, destination, references));
            }
        });
    }

    private DestinationRoom room(Destination destination, Place place) {
        return DestinationRoom.of(
                fileSystem, destination.path(), place.directory().inode(), place.entry());
    }

    /** Creates the user's file without a name in the destination's directory. */
    FileAccess create(ServiceUser user, Destination destination) {
        try (References references = new References(fileSystem)) {
            return create(user, destination, requirePlace(user, destination, references));
        }
    }

    /** Fails with EDQUOT if the announced size does not fit. */
    private FileAccess create(ServiceUser user, Destination destination, Place place) {
        FileAccess file =
                replacing(place, () -> unnamed(user, destination.mode().orElse(DEFAULT_MODE), place));
        try {
            new UploadRoom(fileSystem.quotas(), destination, () -> room(destination, place)).requireAnnounced(file);
            return file;
        } catch (FsException e) {
            file.close();
            throw e;
        }
    }

    /** Creates an inode. If it replaces another, it needs no room in a quota on inodes. */
    private <T> T replacing(Place place, Supplier<T> creation) {
        return place.entry().isPresent() ? fileSystem.quotas().overdraw(creation) : creation.get();
    }

    /** Creates a file without a name in the destination's directory, with the mode and in the cluster of an earlier one. */
    FileAccess createBeside(ServiceUser user, Caller owner, Attributes earlier, Destination destination) {
        try (References references = new References(fileSystem)) {
            Place place = requirePlace(user, destination, references);
            return files.transferred(FileAccess.unnamedBeside(
                    fileSystem,
                    owner,
                    place.directory().inode(),
                    modeIn(place, user, earlier.mode()),
                    earlier.inode()));
        }
    }

    private FileAccess unnamed(ServiceUser user, int mode, Place place) {
        try {
            return files.transferred(FileAccess.unnamed(
                    fileSystem, user.caller(), place.directory().inode(), modeIn(place, user, mode)));
        } catch (FsException e) {
            throw e.errno() == Errno.ESTALE ? sessionExpired(e) : e;
        }
    }

    /** Returns a failure after which clients repeat their request. */
    private static FsException sessionExpired(FsException cause) {
        return new FsException(Errno.EIO, "the gateway's session has expired, so the upload is lost; try again", cause);
    }

    private int modeIn(Place place, ServiceUser user, int mode) {
        return SetIdRules.atCreation(
                user.fileUser(), files.permissions().of(place.directory()), InodeType.REGULAR, mode);
    }

    /** The destination, checked: the user may put a file there. */
    Place requirePlace(ServiceUser user, Destination destination, References references) {
        return requirePlace(user, destination, FinalLink.FOLLOW, references);
    }

    private Place requirePlace(ServiceUser user, Destination destination, FinalLink finalLink, References references) {
        if (destination.makesDirectories()
                && destination.path().anchor().isEmpty()
                && !destination.path().isRoot()) {
            makeDirectories(user, destination.path().parent(), DIRECTORY_MODE, references);
        }
        Place place = files.paths().place(user, destination.path(), finalLink, references);
        if (place.entry().isPresent()) {
            Attributes replaced = place.entry().get();
            if (replaced.type() == InodeType.DIRECTORY) {
                throw new FsException(Errno.EISDIR, destination.path() + " is a directory");
            }
            if (!destination.replaces()) {
                throw new FsException(Errno.EEXIST, destination.path() + " exists");
            }
            files.permissions().requireRemovable(user, place.directory(), replaced);
            if (destination.keepsAttributes() && replaced.type() == InodeType.REGULAR) {
                files.permissions().require(user, replaced, Permissions.WRITE);
            }
        } else {
            files.permissions().requireCreate(user, place.directory());
        }
        place.requireName();
        return place;
    }

    /**
     * Makes a directory, and missing ones above it; succeeds if there is one.
     *
     * @throws FsException EEXIST if the path leads to something else, EACCES
     */
    public FileEntry makeDirectory(ServiceUser user, FilePath path, OptionalInt mode) {
        try (References references = new References(fileSystem)) {
            makeDirectories(user, path, mode.orElse(DIRECTORY_MODE) & MKDIR_BITS, references);
        }
        FileEntry made;
        try {
            made = files.stat(user, path, FinalLink.FOLLOW);
        } catch (FsException e) {
            throw e.errno() == Errno.ENOENT
                    ? new FsException(Errno.EEXIST, path + " is a dangling symbolic link", e)
                    : e;
        }
        if (made.attributes().type() != InodeType.DIRECTORY) {
            throw new FsException(Errno.EEXIST, path + " exists and is not a directory");
        }
        return made;
    }

    private void makeDirectories(ServiceUser user, FilePath path, int mode, References references) {
        for (int depth = 1; depth < path.names().size() && path.anchor().isEmpty(); depth++) {
            makeIfMissing(user, new FilePath(path.names().subList(0, depth)), DIRECTORY_MODE, references);
        }
        makeIfMissing(user, path, mode, references);
    }

    private void makeIfMissing(ServiceUser user, FilePath path, int mode, References references) {
        Place place = files.paths().place(user, path, FinalLink.NO_FOLLOW, references);
        if (place.entry().isPresent()) {
            return;
        }
        files.permissions().requireCreate(user, place.directory());
        try {
            references.add(
                    fileSystem.makeDirectory(user.caller(), place.directory().inode(), place.requireName(), mode));
        } catch (FsException e) {
            // Another upload has made it.
            if (e.errno() != Errno.EEXIST) {
                throw e;
            }
        }
    }

    /** Creates a symbolic link. An entry that it replaces is removed first. Fails as {@link #begin}. */
    public FileEntry makeLink(ServiceUser user, Destination destination, ByteString target) {
        if (target.isEmpty()
                || target.size() > TARGET_BYTES_MAX
                || target.toStringUtf8().indexOf(0) >= 0) {
            throw new FsException(
                    Errno.EINVAL,
                    "link target of " + target.size() + " bytes (expected: 1 to " + TARGET_BYTES_MAX
                            + " bytes other than NUL)");
        }
        try (References references = new References(fileSystem)) {
            Place place = requirePlace(user, destination, FinalLink.NO_FOLLOW, references);
            InodeId directory = place.directory().inode();
            if (place.entry().isPresent()) {
                fileSystem.unlink(user.caller(), directory, place.requireName());
            }
            Attributes link = references.add(replacing(
                    place,
                    () -> fileSystem.makeSymlink(user.caller(), directory, place.requireName(), target.toByteArray())));
            if (destination.preserved().isPresent()) {
                link = destination.preserved().get().applyTo(files, user, link, Optional.empty());
            }
            if (destination.mtimeNanos().isPresent()) {
                TimeChange mtime = TimeChange.to(destination.mtimeNanos().getAsLong());
                link = fileSystem.setAttributes(
                        Caller.ROOT, link.inode(), Optional.empty(), AttributeChange.NONE.withMtime(mtime));
            }
            return new FileEntry(destination.path(), link, target, Map.of());
        }
    }

    /** Gives a complete file the permissions of its source or of the file that it replaces, unless the destination only names a mode. */
    void copyAttributes(ServiceUser user, Destination destination, Place place, InodeId inode) {
        if (destination.preserved().isPresent()) {
            destination
                    .preserved()
                    .get()
                    .applyTo(
                            files, user, fileSystem.getAttributes(Caller.ROOT, inode, Optional.empty()), place.entry());
        } else if (destination.keepsAttributes() || destination.mode().isEmpty()) {
            ReplacedPermissions.at(files, place)
                    .ifPresent(replaced -> replaced.applyTo(files, user, inode, destination.keepsAttributes()));
        }
    }

    /** Publishes an unnamed file. */
    private void publish(ServiceUser user, Destination destination, InodeId inode) {
        try (References references = new References(fileSystem)) {
            Place place = requirePlace(user, destination, references);
            copyAttributes(user, destination, place, inode);
            StagedFile staged = StagedFile.unnamed(fileSystem, Caller.ROOT, inode);
            if (place.entry().isEmpty() && tryFreeName(staged, place, destination)) {
                return;
            }
            setAside(staged);
            try {
                move(staged, place, destination);
            } catch (FsException e) {
                if (e.errno() == Errno.EDQUOT || e.errno() == Errno.ENOENT) {
                    staged.discard();
                }
                throw e;
            }
        }
    }

    private static boolean tryFreeName(StagedFile staged, Place place, Destination destination) {
        try {
            staged.publish(place.directory().inode(), place.requireName(), RenameMode.NO_REPLACE);
            return true;
        } catch (FsException e) {
            // After ENOENT, the two steps of a replacement show whether the file or the directory is gone.
            if (e.errno() == Errno.ENOENT || (e.errno() == Errno.EEXIST && destination.replaces())) {
                return false;
            }
            throw e;
        }
    }

    /** Moves a complete file to its destination in one step. */
    static void move(StagedFile staged, Place place, Destination destination) {
        RenameMode mode = destination.replaces() ? RenameMode.REPLACE : RenameMode.NO_REPLACE;
        staged.publish(place.directory().inode(), place.requireName(), mode);
    }
}
