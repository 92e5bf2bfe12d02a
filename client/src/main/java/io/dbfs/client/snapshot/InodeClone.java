package io.dbfs.client.snapshot;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.client.snapshot.CloneRules.Ownership;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.access.SetIdRules;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.FileSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Creates the clones of single inodes, and gives them their attributes. Thread-safe. */
final class InodeClone {
    private static final int PRIVATE_DIRECTORY = 0700;
    private static final int PRIVATE_FILE = 0600;

    private final FileSystem fileSystem;
    private final CloneRules rules;
    private final ContentsClone contents;
    private final Map<InodeId, InodeFlags> pendingFlags = new ConcurrentHashMap<>();

    InodeClone(FileSystem fileSystem, CloneRules rules, ContentsClone contents) {
        this.fileSystem = fileSystem;
        this.rules = rules;
        this.contents = contents;
    }

    /**
     * Creates an inode with its contents, which {@link #finish} completes. A directory passes nothing on to its entries until then.
     *
     * @param top whether the parent is not part of the clone. Other users may reach such an inode, so it belongs to root for now, and
     *     it may inherit from its parent.
     */
    Attributes create(Attributes source, InodeId parent, Name name, boolean top) {
        Ownership wanted = rules.ownership(source);
        Caller owner = top ? Caller.ROOT : new Caller(wanted.uid(), wanted.gid(), 0);
        int mode = top ? PRIVATE_FILE : wanted.mode();
        Attributes created = DirectoryWalk.forget(
                fileSystem,
                switch (source.type()) {
                    case DIRECTORY -> fileSystem.makeDirectory(owner, parent, name, PRIVATE_DIRECTORY);
                    case REGULAR ->
                        fill(source, fileSystem.snapshots().createBeside(owner, parent, name, mode, source.inode()));
                    case SYMLINK ->
                        fileSystem.makeSymlink(owner, parent, name, fileSystem.readLink(Caller.ROOT, source.inode()));
                    case FIFO, SOCKET, CHARACTER_DEVICE, BLOCK_DEVICE ->
                        fileSystem.makeNode(owner, parent, name, source.type().formatBits() | mode, source.device());
                });
        return top && source.type() != InodeType.SYMLINK ? disinherit(created) : created;
    }

    private FileSystem.Entry fill(Attributes source, FileSystem.Created file) {
        InodeId inode = file.entry().attributes().inode();
        try {
            contents.fill(source, inode, file.opened().handle());
            fileSystem.flush(inode, file.opened().handle());
            return file.entry();
        } catch (FsException e) {
            fileSystem.forget(inode, 1);
            throw e;
        } finally {
            fileSystem.release(inode, file.opened().handle());
        }
    }

    /** Removes the ACLs and the set-group-ID bit that a new inode has inherited. */
    private Attributes disinherit(Attributes created) {
        for (byte[] name : fileSystem.listXattrs(Caller.ROOT, created.inode())) {
            ByteString xattr = ByteString.copyFrom(name);
            if (xattr.equals(XattrRules.ACCESS_ACL) || xattr.equals(XattrRules.DEFAULT_ACL)) {
                fileSystem.removeXattr(Caller.ROOT, created.inode(), name);
            }
        }
        return (created.mode() & SetIdRules.SET_GROUP_ID) == 0
                ? created
                : change(created, AttributeChange.NONE.withMode(PRIVATE_DIRECTORY));
    }

    /** Sets the owner, mode, times and extended attributes. All entries of a directory must exist. */
    void finish(Attributes source, Attributes clone) {
        Ownership wanted = rules.ownership(source);
        AttributeChange change = AttributeChange.NONE
                .withAtime(TimeChange.to(source.atimeNanos()))
                .withMtime(TimeChange.to(source.mtimeNanos()));
        if (clone.uid() != wanted.uid() || clone.gid() != wanted.gid()) {
            change = change.withUid(wanted.uid()).withGid(wanted.gid());
        }
        if (clone.mode() != wanted.mode() && source.type() != InodeType.SYMLINK) {
            change = change.withMode(wanted.mode());
        }
        List<ByteString> xattrs = fileSystem.listXattrs(Caller.ROOT, source.inode()).stream()
                .map(ByteString::copyFrom)
                .filter(name -> rules.keepsXattr(source, name))
                .toList();
        // An ACL may deny what the mode alone allows, so it comes first. A change of the owner would remove
        // capabilities.
        xattrs.stream()
                .filter(name -> !name.equals(XattrRules.CAPABILITY))
                .forEach(name -> copyXattr(source, clone, name));
        change(clone, change);
        if (xattrs.contains(XattrRules.CAPABILITY)) {
            copyXattr(source, clone, XattrRules.CAPABILITY);
        }
        if (rules.keepsFlags() && (source.type() == InodeType.REGULAR || source.type() == InodeType.DIRECTORY)) {
            InodeFlags flags = fileSystem.getFlags(source.inode());
            if (!flags.equals(InodeFlags.NONE)) {
                pendingFlags.put(clone.inode(), flags);
            }
        }
    }

    private void copyXattr(Attributes source, Attributes clone, ByteString name) {
        byte[] value = fileSystem.getXattr(Caller.ROOT, source.inode(), name.toByteArray());
        fileSystem.setXattr(
                Caller.ROOT, clone.inode(), name.toByteArray(), value, FileSystem.XattrMode.CREATE_OR_REPLACE);
    }

    @CanIgnoreReturnValue
    private Attributes change(Attributes inode, AttributeChange change) {
        return fileSystem.setAttributes(Caller.ROOT, inode.inode(), Optional.empty(), change);
    }

    /** Sets the flags of the finished inodes that still exist. */
    void setFlags() {
        pendingFlags.forEach((inode, flags) -> {
            try {
                fileSystem.setFlags(Caller.ROOT, inode, flags);
            } catch (FsException e) {
                if (e.errno() != Errno.ENOENT) {
                    throw e;
                }
            }
        });
        pendingFlags.clear();
    }
}
