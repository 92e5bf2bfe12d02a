package io.dbfs.services.watch;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.files.ChangeType;
import io.dbfs.files.FileChange;
import io.dbfs.files.FileType;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.InodeType;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.VisiblePaths;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates changes of inodes to changes of paths. Used by one thread at a time. */
final class FileChanges {
    /** As many files as the journal of a mount has. */
    private static final int EARLY_WRITES_MAX = 4_096;

    private final VisiblePaths paths;

    /** The last write of files without a path, oldest first: under a directory lease, contents are stored before their name. */
    private final Map<Long, Change> earlyWrites = new LinkedHashMap<>();

    FileChanges(VisiblePaths paths) {
        this.paths = paths;
    }

    /** What must be known to tell where these changes were: directories, and files whose change names none. */
    static Set<InodeId> directories(List<Change> changes) {
        Set<InodeId> directories = new HashSet<>();
        for (Change change : changes) {
            add(change.getParent(), directories);
            add(change.getOldParent(), directories);
        }
        return directories;
    }

    private static void add(long inode, Set<InodeId> to) {
        if (inode != 0) {
            to.add(new InodeId(inode));
        }
    }

    /** The changes that are visible, in order. What {@link #directories} returned must be loaded. */
    List<FileChange> translate(List<Change> changes) {
        Set<InodeId> files = new HashSet<>();
        changes.stream().filter(change -> change.getParent() == 0).forEach(change -> add(change.getInode(), files));
        paths.reload(files);
        List<FileChange> visible = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            if (change.getType() == InodeType.DIRECTORY && movesEntries(change.getKind())) {
                paths.forget();
                paths.load(directories(changes.subList(i, changes.size())));
                paths.load(files);
            }
            boolean repeated = change.getKind() == ChangeKind.WRITTEN && isFollowed(changes, i);
            if (!repeated) {
                translate(change).ifPresent(visible::add);
            }
            earlyWrite(change).ifPresent(visible::add);
        }
        return visible;
    }

    private static boolean movesEntries(ChangeKind kind) {
        return kind == ChangeKind.RENAMED || kind == ChangeKind.ATTRIBUTES || kind == ChangeKind.XATTRS;
    }

    /** Whether the next change is one more write to the same file. */
    private static boolean isFollowed(List<Change> changes, int at) {
        return at + 1 < changes.size()
                && changes.get(at + 1).getKind() == ChangeKind.WRITTEN
                && changes.get(at + 1).getInode() == changes.get(at).getInode();
    }

    private Optional<FileChange> translate(Change change) {
        return switch (change.getKind()) {
            case CREATED, LINKED -> entry(change, change.getParent(), change.getName(), ChangeType.CREATED);
            case UNLINKED -> entry(change, change.getParent(), change.getName(), ChangeType.DELETED);
            case RENAMED -> moved(change);
            case WRITTEN -> written(change);
            case ATTRIBUTES -> file(change, ChangeType.ATTRIBUTES);
            case XATTRS -> file(change, ChangeType.TAGS);
            // The namespace has reported a dropped file as deleted. Other kinds are of a newer version, unknown to
            // clients.
            case DROPPED, CHANGE_KIND_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
        };
    }

    private Optional<FileChange> written(Change change) {
        Optional<FileChange> visible = file(change, ChangeType.WRITTEN);
        earlyWrites.remove(change.getInode());
        if (visible.isEmpty()) {
            earlyWrites.put(change.getInode(), change);
            if (earlyWrites.size() > EARLY_WRITES_MAX) {
                earlyWrites.remove(earlyWrites.keySet().iterator().next());
            }
        }
        return visible;
    }

    /** The write that came before this change, if that creates its file. */
    private Optional<FileChange> earlyWrite(Change change) {
        Change write = change.getKind() == ChangeKind.CREATED ? earlyWrites.remove(change.getInode()) : null;
        return write == null
                ? Optional.empty()
                : entry(write, change.getParent(), change.getName(), ChangeType.WRITTEN);
    }

    private Optional<FileChange> entry(Change change, long directory, ByteString name, ChangeType type) {
        return path(directory, name).map(path -> of(change, type, path).build());
    }

    private Optional<FilePath> path(long directory, ByteString name) {
        return paths.entry(new InodeId(directory), Name.of(name.toByteArray()));
    }

    private Optional<FileChange> moved(Change change) {
        Optional<FilePath> from = path(change.getOldParent(), change.getOldName());
        Optional<FilePath> to = path(change.getParent(), change.getName());
        if (from.isPresent() && to.isPresent()) {
            return Optional.of(of(change, ChangeType.MOVED, to.get())
                    .setOldPath(from.get().toBytes())
                    .build());
        }
        // From or to where the client sees nothing, as a complete upload.
        return to.map(path -> of(change, ChangeType.CREATED, path).build())
                .or(() -> from.map(path -> of(change, ChangeType.DELETED, path).build()));
    }

    private Optional<FileChange> file(Change change, ChangeType type) {
        return paths.file(new InodeId(change.getInode()))
                .map(path -> of(change, type, path).build());
    }

    private static FileChange.Builder of(Change change, ChangeType type, FilePath path) {
        return FileChange.newBuilder()
                .setType(type)
                .setPath(path.toBytes())
                .setInode(change.getInode())
                .setFileType(type(change.getType()))
                .setTimeNanos(change.getTimeNanos())
                .setUid(change.getUid())
                .setSize(change.getSize());
    }

    private static FileType type(InodeType type) {
        return switch (type) {
            case REGULAR -> FileType.REGULAR;
            case DIRECTORY -> FileType.DIRECTORY;
            case SYMLINK -> FileType.SYMLINK;
            default -> FileType.OTHER;
        };
    }
}
