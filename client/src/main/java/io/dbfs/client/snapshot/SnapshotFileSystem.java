package io.dbfs.client.snapshot;

import io.dbfs.client.inode.OpenFlags;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Identity;
import io.dbfs.client.operations.FileCreation;
import io.dbfs.client.operations.RangeCopies;
import io.dbfs.client.snapshot.SnapshotNodes.Node;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Created;
import io.dbfs.common.fs.FileSystem.Entry;
import io.dbfs.common.fs.FileSystem.Opened;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.fs.ObjectAccess;
import io.dbfs.common.fs.SnapshotAccess;
import io.dbfs.common.fs.Whence;
import io.dbfs.proto.FileRange;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Adds an unlisted, read-only directory of snapshots to the directories of a live filesystem. Thread-safe.
 *
 * <p>It exists only in directories that some snapshot contains, and a real entry with its name takes precedence. Programs that create
 * such an entry themselves, as in a newly cloned repository, therefore keep working.
 */
final class SnapshotFileSystem extends ReadOnlySnapshots {
    private final Optional<Name> listingName;
    private final SnapshotInodes inodes;
    private final SnapshotTree tree;
    private final OpenSnapshotFiles files;
    private final SmallNumbersFeature smallNumbers;
    private final ObjectAccess objects;
    private final FileCreation liveFiles;
    private final RangeCopies copies;
    private final Supplier<SnapshotAccess.Temporary> temporarySnapshots;

    /** @param listingName the name of the directory of snapshots; empty for none */
    SnapshotFileSystem(
            FileSystem live,
            SnapshotNumbering nodes,
            Optional<Name> listingName,
            SnapshotInodes inodes,
            SnapshotTree tree,
            OpenSnapshotFiles files,
            SmallNumbersFeature smallNumbers,
            ObjectAccess objects,
            FileCreation liveFiles,
            RangeCopies copies,
            Supplier<SnapshotAccess.Temporary> temporarySnapshots) {
        super(live, nodes);
        this.listingName = listingName;
        this.inodes = inodes;
        this.tree = tree;
        this.files = files;
        this.smallNumbers = smallNumbers;
        this.objects = objects;
        this.liveFiles = liveFiles;
        this.copies = copies;
        this.temporarySnapshots = temporarySnapshots;
    }

    /** Changes of live inodes must not invalidate a mounted snapshot, which has the same numbers. */
    @Override
    public void attach(KernelCache cache) {
        if (!nodes.contains(root())) {
            super.attach(cache);
        }
    }

    @Override
    public Entry lookup(Caller caller, InodeId parent, Name name) {
        if (nodes.contains(parent)) {
            return tree.lookup(nodes.node(parent), name);
        }
        if (!isListingName(name)) {
            return super.lookup(caller, parent, name);
        }
        try {
            return super.lookup(caller, parent, name);
        } catch (FsException missing) {
            if (missing.errno() != Errno.ENOENT) {
                throw missing;
            }
            return tree.listingOf(parent).orElseThrow(() -> missing);
        }
    }

    private boolean isListingName(Name name) {
        return listingName.isPresent() && listingName.get().equals(name);
    }

    @Override
    public Entry lookupSelf(Caller caller, InodeId inode) {
        return nodes.contains(inode) ? tree.entry(nodes.node(inode)) : super.lookupSelf(caller, inode);
    }

    @Override
    public Entry lookupParent(Caller caller, InodeId directory) {
        return nodes.contains(directory)
                ? lookupSelf(caller, tree.parent(nodes.node(directory)))
                : super.lookupParent(caller, directory);
    }

    @Override
    public long attributesValidNanos(InodeId inode) {
        return nodes.contains(inode) ? SnapshotTree.LISTING_VALID_NANOS : super.attributesValidNanos(inode);
    }

    @Override
    public long missingValidNanos(InodeId parent, Name name) {
        return nodes.contains(parent) || isListingName(name) ? 0 : super.missingValidNanos(parent, name);
    }

    @Override
    public Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle) {
        return nodes.contains(inode)
                ? tree.entry(nodes.node(inode)).attributes()
                : super.getAttributes(caller, inode, handle);
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        return nodes.contains(inode) ? tree.readLink(nodes.node(inode)) : super.readLink(caller, inode);
    }

    @Override
    public Opened open(Caller caller, InodeId inode, int flags) {
        if (!nodes.contains(inode)) {
            return super.open(caller, inode, flags);
        }
        OpenFlags wanted = new OpenFlags(flags);
        if (wanted.writes() || wanted.truncates()) {
            nodes.requireLive(inode);
        }
        Node node = nodes.node(inode);
        return new Opened(
                files.open(caller, node.epoch(), identity(node)), /* keepCache= */ false, /* directIo= */ false);
    }

    private Identity identity(Node node) {
        if (node.isListing()) {
            throw new FsException(Errno.EISDIR);
        }
        return inodes.get(node).identity();
    }

    @Override
    public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
        if (!OpenSnapshotFiles.contains(handle)) {
            return super.read(inode, handle, offset, target);
        }
        OpenSnapshotFiles.Open file = files.get(handle);
        return file.reader().read(offset, target, file.readAhead());
    }

    @Override
    public long contentsVersion(HandleId handle) {
        return OpenSnapshotFiles.contains(handle) ? files.get(handle).stamp() : super.contentsVersion(handle);
    }

    @Override
    public long seek(InodeId inode, HandleId handle, long offset, Whence whence) {
        return OpenSnapshotFiles.contains(handle)
                ? files.get(handle).reader().seek(offset, whence)
                : super.seek(inode, handle, offset, whence);
    }

    @Override
    public long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
        nodes.requireLive(target.inode());
        if (!OpenSnapshotFiles.contains(source.handle())) {
            return super.copyRange(caller, source, target, lengthBytes);
        }
        OpenSnapshotFiles.Open open = files.get(source.handle());
        return copies.copyRange(caller, open.file(), open.reader(), source.offset(), target, lengthBytes);
    }

    @Override
    public void release(InodeId inode, HandleId handle) {
        if (OpenSnapshotFiles.contains(handle)) {
            files.release(handle);
        } else {
            super.release(inode, handle);
        }
    }

    @Override
    public HandleId openDirectory(Caller caller, InodeId directory) {
        return nodes.contains(directory) ? OpenSnapshotFiles.DIRECTORY : super.openDirectory(caller, directory);
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        if (nodes.contains(directory)) {
            tree.read(directory, cookie, sink);
        } else {
            super.readDirectory(caller, directory, handle, cookie, sink);
        }
    }

    @Override
    public void releaseDirectory(InodeId directory, HandleId handle) {
        if (!nodes.contains(directory)) {
            super.releaseDirectory(directory, handle);
        }
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        return nodes.contains(inode) ? tree.getXattr(nodes.node(inode), name) : super.getXattr(caller, inode, name);
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        return nodes.contains(inode) ? tree.listXattrs(nodes.node(inode)) : super.listXattrs(caller, inode);
    }

    @Override
    public InodeFlags getFlags(InodeId inode) {
        return nodes.contains(inode) ? tree.flags(nodes.node(inode)) : super.getFlags(inode);
    }

    @Override
    public Statistics statFilesystem(Caller caller, InodeId inode) {
        return super.statFilesystem(caller, nodes.contains(inode) ? root() : inode);
    }

    @Override
    public ObjectAccess objects() {
        return objects;
    }

    @Override
    public SnapshotAccess snapshots() {
        return new Access();
    }

    private final class Access implements SnapshotAccess {
        @Override
        public List<Listed> list(InodeId directory) {
            return tree.list(directory);
        }

        @Override
        public InodeId original(InodeId inode) {
            return nodes.contains(inode) ? nodes.node(inode).inode() : inode;
        }

        @Override
        public boolean isInSnapshot(InodeId inode) {
            return nodes.contains(inode);
        }

        @Override
        public boolean usesSmallNumbers() {
            return smallNumbers.isEnabled(root());
        }

        @Override
        public Created createBeside(Caller caller, InodeId parent, Name name, int mode, InodeId source) {
            nodes.requireLive(parent);
            if (!nodes.contains(source) || !identity(nodes.node(source)).isRegular()) {
                throw new FsException(Errno.EINVAL, source + " is not a regular file in a snapshot");
            }
            return liveFiles.createIn(
                    caller,
                    new EntryName(parent, name),
                    mode,
                    identity(nodes.node(source)).home());
        }

        @Override
        public Temporary takeTemporary() {
            return temporarySnapshots.get();
        }
    }
}
