package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.SnapshotAccess.Listed;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.files.FileVersion;
import io.dbfs.services.SnapshotSources.Source;
import io.dbfs.services.file.Cancellation;
import io.dbfs.services.file.FileEntry;
import io.dbfs.services.file.Messages;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.FinalLink;
import io.dbfs.services.path.PathWalker;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.services.path.SnapshotInodeNumbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the distinct versions of a file. Thread-safe; blocks. */
final class FileVersions {
    private static final int READ_ONLY = 0;

    private final FileSystem fileSystem;
    private final PathWalker paths;

    /** The fields that distinguish versions. A program can set the time back, but not the version of the contents. */
    private record Contents(InodeId inode, long version, long sizeBytes, long mtimeNanos) {}

    FileVersions(FileSystem fileSystem, PathWalker paths) {
        this.fileSystem = fileSystem;
        this.paths = paths;
    }

    /** Returns the versions of the regular files that a path has led to, oldest first; fails if there is none. */
    List<FileVersion> list(ServiceUser user, FilePath path) {
        SnapshotSources sources = new SnapshotSources(fileSystem, paths, user);
        List<FileVersion.Builder> versions = new ArrayList<>();
        Optional<Contents> last = Optional.empty();
        boolean otherType = false;
        for (Listed snapshot : sources.all()) {
            Cancellation.check();
            Optional<Source> source = sources.find(snapshot, path, FinalLink.FOLLOW);
            Optional<Contents> contents = source.flatMap(found -> contents(found.attributes()));
            otherType |= source.isPresent() && contents.isEmpty();
            if (contents.isPresent()) {
                if (!contents.equals(last)) {
                    FilePath root = new FilePath(List.of(Name.of(SnapshotNames.DIRECTORY), Name.of(snapshot.name())));
                    versions.add(version(
                                    root.resolve(source.orElseThrow().path().names()),
                                    source.orElseThrow().attributes())
                            .setSnapshot(SnapshotSources.describe(snapshot)));
                }
                FileVersion.Builder newest = versions.get(versions.size() - 1);
                newest.setSnapshotCount(newest.getSnapshotCount() + 1);
            }
            last = contents;
        }
        Optional<Attributes> live = live(user, path, !versions.isEmpty());
        Optional<Contents> current = live.flatMap(this::contents);
        if (current.isPresent()) {
            if (!current.equals(last)) {
                versions.add(version(path, live.orElseThrow()));
            }
            versions.get(versions.size() - 1).setCurrent(true);
        }
        if (versions.isEmpty()) {
            throw otherType || live.isPresent()
                    ? new FsException(
                            Errno.EINVAL,
                            path
                                    + " is not a regular file; to list the snapshots of a directory, run `ls DIR/.snapshots`")
                    : sources.inNone(path);
        }
        return versions.stream().map(FileVersion.Builder::build).toList();
    }

    private Optional<Attributes> live(ServiceUser user, FilePath path, boolean mayBeDenied) {
        try (References references = new References(fileSystem)) {
            Attributes found = paths.find(user, path, FinalLink.FOLLOW, references);
            if (fileSystem.snapshots().isInSnapshot(found.inode())) {
                throw new FsException(Errno.EINVAL, path + " is in a snapshot; give the path without .snapshots/NAME");
            }
            return Optional.of(found);
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT || e.errno() == Errno.ENOTDIR || (mayBeDenied && e.errno() == Errno.EACCES)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Optional<Contents> contents(Attributes file) {
        if (file.type() != InodeType.REGULAR) {
            return Optional.empty();
        }
        HandleId handle = fileSystem.open(Caller.ROOT, file.inode(), READ_ONLY).handle();
        try {
            return Optional.of(new Contents(
                    fileSystem.snapshots().original(file.inode()),
                    fileSystem.contentsVersion(handle),
                    file.sizeBytes(),
                    file.mtimeNanos()));
        } finally {
            fileSystem.release(file.inode(), handle);
        }
    }

    private FileVersion.Builder version(FilePath path, Attributes file) {
        FileEntry entry =
                new FileEntry(path, SnapshotInodeNumbers.forClient(fileSystem, file), ByteString.EMPTY, Map.of());
        return FileVersion.newBuilder().setInfo(Messages.of(entry));
    }
}
