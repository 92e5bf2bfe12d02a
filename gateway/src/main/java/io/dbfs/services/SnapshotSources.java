package io.dbfs.services;

import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.SnapshotAccess.Listed;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.common.text.Quoting;
import io.dbfs.files.SnapshotReference;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.FinalLink;
import io.dbfs.services.path.PathWalker;
import io.dbfs.services.path.PathWalker.Resolved;
import io.dbfs.services.path.ServiceUser;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds a path in snapshots, with the permissions that a user had in them. */
final class SnapshotSources {
    private static final Set<Errno> ABSENT = Set.of(Errno.ENOENT, Errno.ENOTDIR, Errno.ELOOP);

    private final FileSystem fileSystem;
    private final PathWalker paths;
    private final ServiceUser user;
    private final List<Listed> snapshots;
    private Optional<FsException> denial = Optional.empty();

    /**
     * A file or directory in a snapshot.
     *
     * @param path leads to it from the snapshot's root, without symbolic links
     */
    record Source(Listed snapshot, FilePath path, Attributes attributes) {
        boolean isDirectory() {
            return attributes.type() == InodeType.DIRECTORY;
        }
    }

    SnapshotSources(FileSystem fileSystem, PathWalker paths, ServiceUser user) {
        this.fileSystem = fileSystem;
        this.paths = paths;
        this.user = user;
        this.snapshots = fileSystem.snapshots().list(InodeId.ROOT);
    }

    static SnapshotReference describe(Listed snapshot) {
        return SnapshotReference.newBuilder()
                .setName(snapshot.name())
                .setTimeNanos(ChronoUnit.NANOS.between(Instant.EPOCH, snapshot.time()))
                .build();
    }

    /** Returns all snapshots, oldest first. */
    List<Listed> all() {
        return snapshots;
    }

    /** Returns the snapshot that a name or a time refers to. */
    Listed named(String reference, ZonedDateTime now) {
        boolean isTime = reference.startsWith("@");
        if (isTime && SnapshotNames.endOf(reference, now).isEmpty()) {
            throw new FsException(
                    Errno.EINVAL,
                    Quoting.name(reference) + " is not a valid time; use a form such as @2026-12-25T14:02");
        }
        if (snapshots.isEmpty()) {
            throw noSnapshots();
        }
        return SnapshotNames.find(snapshots, Listed::name, Listed::time, reference, now)
                .orElseThrow(() -> new FsException(
                        Errno.ENOENT,
                        isTime
                                ? "no snapshot was taken up to " + reference + "; the oldest is "
                                        + snapshots.get(0).name() + ", from "
                                        + snapshots.get(0).time().truncatedTo(ChronoUnit.SECONDS)
                                : "there is no snapshot named " + Quoting.name(reference)
                                        + "; list them with `dbfs ls /.snapshots`"));
    }

    /** Returns what a path led to in a snapshot; fails if there was nothing. */
    Source require(Listed snapshot, FilePath path) {
        return find(snapshot, path, FinalLink.NO_FOLLOW)
                .orElseThrow(() -> denial.or(() -> notLive(path))
                        .orElseGet(() -> new FsException(
                                Errno.ENOENT,
                                path + " is not in the snapshot " + snapshot.name()
                                        + "; `dbfs versions` lists the snapshots that have a file")));
    }

    /** Returns what a path led to in a snapshot; empty if there was nothing, or if the user could not reach it. */
    Optional<Source> find(Listed snapshot, FilePath path, FinalLink finalLink) {
        try {
            Attributes root = fileSystem.getAttributes(Caller.ROOT, snapshot.directory(), Optional.empty());
            Resolved found = paths.resolveIn(user, root, path, finalLink);
            return Optional.of(new Source(snapshot, found.path(), found.attributes()));
        } catch (FsException e) {
            if (e.errno() == Errno.EACCES) {
                denial = Optional.of(
                        new FsException(e.errno(), e.explanation() + " in the snapshot " + snapshot.name(), e));
            } else if (!ABSENT.contains(e.errno()) && !(e.errno() == Errno.ESTALE && wasDeleted(snapshot))) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Schedules delete snapshots all the time, which is no reason for a search to fail. */
    private boolean wasDeleted(Listed snapshot) {
        return fileSystem.snapshots().list(InodeId.ROOT).stream()
                .noneMatch(other -> other.name().equals(snapshot.name()));
    }

    /** Explains why a path was found in no snapshot. */
    FsException inNone(FilePath path) {
        return snapshots.isEmpty()
                ? noSnapshots()
                : denial.or(() -> notLive(path))
                        .orElseGet(
                                () -> new FsException(
                                        Errno.ENOENT,
                                        path
                                                + " is in no snapshot; check the path, and look for it below /.snapshots if its directory was renamed"));
    }

    /** Explains the absence of a path that itself leads into a snapshot. */
    private static Optional<FsException> notLive(FilePath path) {
        return (path + "/").contains("/" + SnapshotNames.DIRECTORY + "/")
                ? Optional.of(new FsException(
                        Errno.ENOENT, path + " goes through .snapshots; give the live path, without .snapshots/NAME"))
                : Optional.empty();
    }

    private static FsException noSnapshots() {
        return new FsException(
                Errno.ENOENT,
                "there are no snapshots; an administrator can take one with `dbfs snapshot create`, or set up `dbfs snapshot schedule`");
    }
}
