package io.dbfs.services.watch;

import com.google.common.collect.Iterators;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.OwnerIndex.Place;
import io.dbfs.files.ChangeType;
import io.dbfs.files.FileChange;
import io.dbfs.files.FileType;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.InodeType;
import io.dbfs.services.path.FilePath;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Translates changes of inodes to changes of paths. Used by one thread at a time. */
final class FileChanges implements AutoCloseable {

    private final WatchedTree tree;
    private final NamespaceLog namespace;
    private final SharedLimit.Share earlyWritesShare;

    /** The last write of files without a path, oldest first: under a directory lease, contents are stored before their name. */
    private final Map<Long, Change> earlyWrites = new LinkedHashMap<>();

    /** One current name of each inode whose contents or attributes change in this batch. */
    private final Map<InodeId, Place> places = new HashMap<>();

    FileChanges(WatchedTree tree, NamespaceLog namespace, SharedLimit.Share earlyWritesShare) {
        this.tree = tree;
        this.namespace = namespace;
        this.earlyWritesShare = earlyWritesShare;
    }

    @Override
    public void close() {
        earlyWritesShare.close();
    }

    /** Loads what is needed to translate a batch of changes, with few requests. Blocks. */
    void prepare(List<Change> changes) {
        tree.refresh();
        Set<InodeId> files = new HashSet<>();
        Set<InodeId> directories = new HashSet<>();
        for (Change change : changes) {
            if (change.getParent() == 0) {
                files.add(new InodeId(change.getInode()));
            } else {
                directories.add(new InodeId(change.getParent()));
            }
            if (change.getOldParent() != 0) {
                directories.add(new InodeId(change.getOldParent()));
            }
        }
        places.clear();
        for (Place place : tree.places(files)) {
            places.put(place.inode().inode(), place);
            directories.add(place.parent());
        }
        if (!files.isEmpty()) {
            // A file may have lost a name since the change, and a write may follow a chmod that the watch has not
            // reached.
            tree.laterChanges().catchUp();
            tree.refresh();
        }
        tree.load(directories);
    }

    /** Returns the events for one change of the prepared batch. They are computed lazily, because a file can have many names. */
    Iterator<FileChange> translate(List<Change> changes, int index) {
        Change change = changes.get(index);
        return switch (change.getKind()) {
            case CREATED, LINKED -> created(change).iterator();
            case UNLINKED -> entry(change, ChangeType.DELETED).stream().iterator();
            case RENAMED ->
                Stream.concat(renamed(changes, index), earlyWrite(change).stream())
                        .iterator();
            case WRITTEN -> isFollowed(changes, index) ? Collections.emptyIterator() : written(change);
            case ATTRIBUTES -> file(change, ChangeType.ATTRIBUTES);
            case XATTRS -> file(change, ChangeType.TAGS);
            // The namespace has reported a dropped file as deleted. Other kinds are of a newer version, unknown to
            // clients.
            case DROPPED, CHANGE_KIND_UNSPECIFIED, UNRECOGNIZED -> Collections.emptyIterator();
        };
    }

    /** Whether the next change is one more write to the same file. */
    private static boolean isFollowed(List<Change> changes, int at) {
        return at + 1 < changes.size()
                && changes.get(at + 1).getKind() == ChangeKind.WRITTEN
                && changes.get(at + 1).getInode() == changes.get(at).getInode();
    }

    private Stream<FileChange> created(Change change) {
        return Stream.concat(entry(change, ChangeType.CREATED).stream(), earlyWrite(change).stream());
    }

    private Iterator<FileChange> written(Change change) {
        Iterator<FileChange> visible = file(change, ChangeType.WRITTEN);
        earlyWrites.remove(change.getInode());
        if (!visible.hasNext() && !places.containsKey(new InodeId(change.getInode()))) {
            earlyWrites.put(change.getInode(), change);
            while (earlyWritesShare.isExceededBy(earlyWrites.size())) {
                earlyWrites.remove(earlyWrites.keySet().iterator().next());
            }
        }
        return visible;
    }

    /** Returns the write that was logged before this change gave the file a name. */
    private Optional<FileChange> earlyWrite(Change change) {
        boolean isNamed = change.getParent() != InodeId.TRANSFERS.value();
        return Optional.ofNullable(isNamed ? earlyWrites.remove(change.getInode()) : null)
                .flatMap(write -> tree.entry(NameInDirectory.of(change))
                        .map(path -> of(write, ChangeType.WRITTEN, path).build()));
    }

    private Optional<FileChange> entry(Change change, ChangeType type) {
        return tree.entry(NameInDirectory.of(change))
                .map(path -> of(change, type, path).build());
    }

    /** An exchange is logged as two renames. Applied in turn, they would lose one name, so it becomes a replacement and a creation. */
    private Stream<FileChange> renamed(List<Change> changes, int index) {
        Change change = changes.get(index);
        if (isExchange(changes, index)) {
            Change replaced = changes.get(index + 1);
            return Stream.concat(
                    tree.entry(NameInDirectory.removedBy(replaced)).map(path -> movedOut(replaced, path)).stream(),
                    moved(change).stream());
        }
        return (isExchange(changes, index - 1) ? entry(change, ChangeType.CREATED) : moved(change)).stream();
    }

    /** Whether a rename is followed by that of another inode from the same name, which only an exchange can cause. */
    private static boolean isExchange(List<Change> changes, int at) {
        if (at < 0 || at + 1 == changes.size()) {
            return false;
        }
        Change first = changes.get(at);
        Change second = changes.get(at + 1);
        return first.getKind() == ChangeKind.RENAMED
                && second.getKind() == ChangeKind.RENAMED
                && first.getInode() != second.getInode()
                && NameInDirectory.of(first).equals(NameInDirectory.removedBy(second));
    }

    private static FileChange movedOut(Change rename, FilePath from) {
        return of(rename, ChangeType.DELETED, from)
                .setParent(rename.getOldParent())
                .build();
    }

    private Optional<FileChange> moved(Change change) {
        Optional<FilePath> from = tree.entry(NameInDirectory.removedBy(change));
        Optional<FilePath> to = tree.entry(NameInDirectory.of(change));
        if (from.isPresent() && to.isPresent()) {
            return Optional.of(of(change, ChangeType.MOVED, to.get())
                    .setOldPath(from.get().toBytes())
                    .setOldParent(change.getOldParent())
                    .build());
        }
        // One side of the rename is invisible to the client, as when an upload completes.
        return to.map(path -> of(change, ChangeType.CREATED, path).build())
                .or(() -> from.map(path -> movedOut(change, path)));
    }

    private Iterator<FileChange> file(Change change, ChangeType type) {
        return Iterators.transform(paths(change), path -> of(change, type, path).build());
    }

    /** Returns all paths of an inode in the tree or, if it has left the tree since the change, a former one. */
    private Iterator<FilePath> paths(Change change) {
        InodeId inode = new InodeId(change.getInode());
        if (inode.equals(tree.top())) {
            return List.of(tree.topPath()).iterator();
        }
        Iterator<FilePath> current = Iterators.concat(Iterators.transform(names(inode), this::loadVisible));
        if (current.hasNext()) {
            return current;
        }
        List<NameInDirectory> former = change.getType() == InodeType.DIRECTORY
                ? tree.laterChanges().formerName(inode).stream().toList()
                : tree.laterChanges().formerNames(inode, change.getTimeNanos());
        return Iterators.limit(visible(former), 1);
    }

    private Iterator<FilePath> loadVisible(List<NameInDirectory> names) {
        tree.load(names.stream().map(NameInDirectory::directory).toList());
        return visible(names);
    }

    private Iterator<FilePath> visible(List<NameInDirectory> names) {
        return names.stream().map(tree::file).flatMap(Optional::stream).iterator();
    }

    /** Returns the current names of an inode in pages. */
    private Iterator<List<NameInDirectory>> names(InodeId inode) {
        Place place = places.get(inode);
        if (place == null) {
            return Collections.emptyIterator();
        }
        if (place.inode().type() != io.dbfs.common.InodeType.DIRECTORY
                && place.inode().linkCount() > 1) {
            return namespace.links(inode);
        }
        return place.name().map(name -> List.of(new NameInDirectory(place.parent(), name))).stream()
                .iterator();
    }

    private static FileChange.Builder of(Change change, ChangeType type, FilePath path) {
        return FileChange.newBuilder()
                .setType(type)
                .setPath(path.toBytes())
                .setInode(change.getInode())
                .setParent(change.getParent())
                .setMovedIn(type == ChangeType.CREATED && change.getKind() != ChangeKind.CREATED)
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
