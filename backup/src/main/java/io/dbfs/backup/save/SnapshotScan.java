package io.dbfs.backup.save;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.SystemTree;
import io.dbfs.admin.tree.TreeWalk;
import io.dbfs.backup.Manifest;
import io.dbfs.backup.restic.Cancellation;
import io.dbfs.backup.restic.Selection;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Progress;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.text.ByteText;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.DirectoryPart;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Traverses a snapshot after restic has read it, and produces the entries of the manifest. It takes one request for 1,000 names. */
final class SnapshotScan {
    /** restic restores by absolute paths, which begin with the work directory. */
    private static final int PATH_BYTES_MAX = 3900;

    private record Directory(String path, Inode inode) {
        String pathOf(DirectoryEntry entry) {
            return path + "/" + ByteText.decode(entry.getName());
        }
    }

    private final FileSystem tree;
    private final ObservedSnapshot observed;
    private final Selection selection;
    private final Map<String, String> unreadable;
    private final Cancellation cancellation;
    private long files;
    private boolean hasDevices;

    /** The paths of the inodes whose reads have failed are added to {@code unreadable}. */
    SnapshotScan(
            FileSystem tree,
            ObservedSnapshot observed,
            Selection selection,
            Map<String, String> unreadable,
            Cancellation cancellation) {
        this.tree = tree;
        this.observed = observed;
        this.selection = selection;
        this.unreadable = unreadable;
        this.cancellation = cancellation;
    }

    void run(SystemAccess access, Snapshot snapshot, Progress progress, Consumer<Manifest.Entry> entries) {
        GetInodesRequest request = GetInodesRequest.newBuilder()
                .setEpoch(snapshot.getEpoch())
                .addIds(InodeId.ROOT.value())
                .build();
        Inode root = access.supernode(NamesGrpc.getGetInodesMethod(), request).getInodes(0);
        describe("/", root, Inode.getDefaultInstance()).ifPresent(entries);
        try (Progress.Step step = progress.start("names checked", 0)) {
            new TreeWalk<>(new SystemTree(access, snapshot.getEpoch()), new Visitor(entries, step))
                    .run(root, new Directory("", root));
        }
        unreadable.forEach((path, reason) -> entries.accept(Manifest.Entry.unreadable(path, reason)));
    }

    /** Returns the number of names of regular files. */
    long files() {
        return files;
    }

    boolean hasDevices() {
        return hasDevices;
    }

    private Optional<Manifest.Entry> describe(String path, Inode inode, Inode parent) {
        InodeId id = InodeId.of(inode.getId());
        InodeType type = inode.getType();
        files += type == InodeType.REGULAR ? 1 : 0;
        hasDevices |= type == InodeType.CHARACTER_DEVICE || type == InodeType.BLOCK_DEVICE;
        if (isTooLong(path)) {
            unreadable.put(path, "its path is longer than " + PATH_BYTES_MAX + " bytes");
            return Optional.empty();
        }
        observed.failure(id).ifPresent(reason -> unreadable.put(path, reason));
        if (type == InodeType.REGULAR || type == InodeType.DIRECTORY) {
            List<Manifest.Xattr> hidden =
                    inode.getHasXattrs() && observed.mayBeIrregular(id) ? xattrs(id, observed::hides) : List.of();
            Manifest.Entry entry = new Manifest.Entry(
                    path,
                    inode.getFlags() == 0 ? null : inode.getFlags(),
                    policy(inode, parent),
                    null,
                    hidden.isEmpty() ? null : hidden,
                    null);
            return entry.isEmpty() ? Optional.empty() : Optional.of(entry);
        }
        // restic skips sockets, and links only regular files. Version 0.14 also ignores the attributes of symbolic
        // links.
        boolean isInexact = type == InodeType.SOCKET
                || inode.getLinkCount() > 1
                || inode.getHasXattrs()
                || (type == InodeType.SYMLINK
                        && observed.mayBeIrregular(id)
                        && !ByteString.copyFrom(tree.readLink(Caller.ROOT, id)).isValidUtf8());
        return isInexact
                ? Optional.of(new Manifest.Entry(path, null, null, node(id, type), xattrs(id, name -> true), null))
                : Optional.empty();
    }

    private static boolean isTooLong(String path) {
        return path.length() > PATH_BYTES_MAX / 3 && ByteText.encode(path).size() > PATH_BYTES_MAX;
    }

    private static Manifest.@Nullable Policy policy(Inode inode, Inode parent) {
        boolean isDirectory = inode.getType() == InodeType.DIRECTORY;
        boolean isInherited = inode.getStorageClass().equals(parent.getStorageClass())
                && (!isDirectory || inode.getMirrored() == parent.getMirrored());
        return isInherited ? null : Manifest.Policy.of(isDirectory, inode);
    }

    private Manifest.Node node(InodeId id, InodeType type) {
        Attributes node = tree.getAttributes(Caller.ROOT, id, Optional.empty());
        return new Manifest.Node(
                id.value(),
                node.linkCount(),
                node.type().formatBits() | node.mode(),
                Integer.toUnsignedLong(node.uid()),
                Integer.toUnsignedLong(node.gid()),
                node.device(),
                node.mtimeNanos(),
                type == InodeType.SYMLINK
                        ? ByteText.decode(ByteString.copyFrom(tree.readLink(Caller.ROOT, id)))
                        : null);
    }

    private List<Manifest.Xattr> xattrs(InodeId id, Predicate<byte[]> wanted) {
        return tree.listXattrs(Caller.ROOT, id).stream()
                .filter(wanted)
                .map(name -> Manifest.Xattr.read(tree, id, name))
                .toList();
    }

    private final class Visitor implements TreeWalk.Visitor<Directory> {
        private final Consumer<Manifest.Entry> entries;
        private final Progress.Step step;

        Visitor(Consumer<Manifest.Entry> entries, Progress.Step step) {
            this.entries = entries;
            this.step = step;
        }

        @Override
        public void visit(Directory directory, DirectoryPart part) {
            cancellation.check();
            for (DirectoryEntry entry : part.getEntriesList()) {
                String path = directory.pathOf(entry);
                if (!entry.hasInode()) {
                    unreadable.put(path, "its inode is missing; see: dbfs fsck");
                } else if (selection.includes(path)) {
                    describe(path, entry.getInode(), directory.inode()).ifPresent(entries);
                }
            }
            step.add(part.getEntriesCount());
        }

        @Override
        public boolean enters(Directory directory, DirectoryEntry subdirectory) {
            String path = directory.pathOf(subdirectory);
            return selection.includes(path) && !isTooLong(path);
        }

        @Override
        public Directory enter(Directory directory, DirectoryEntry subdirectory) {
            return new Directory(directory.pathOf(subdirectory), subdirectory.getInode());
        }
    }
}
