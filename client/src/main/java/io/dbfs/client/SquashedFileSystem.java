package io.dbfs.client;

import com.google.protobuf.ByteString;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.access.FileUser;
import io.dbfs.common.access.InodeAccess;
import io.dbfs.common.access.SetIdRules;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.fs.ListingEnd;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The filesystem of a mount whose export squashes users. The kernel applies the permission rules to the real user, so this class applies
 * them to the anonymous user wherever no request reaches the supernode, which checks every change of names and attributes.
 */
public final class SquashedFileSystem extends ForwardingFileSystem {
    private static final int O_TRUNC = 01000;
    private static final int O_EXCL = 0200;
    /** Limits how long a cached name outlives the permission to search its directory. */
    private static final long NAME_VALID_NANOS_MAX = 1_000_000_000;

    private final ExportedTree tree;
    private final FileUser anonymous;
    private volatile Optional<KernelCache> kernel = Optional.empty();

    public SquashedFileSystem(FileSystem target, ExportedTree tree) {
        super(target);
        this.tree = tree;
        this.anonymous = new FileUser(tree.anonymousUid(), Set.of(tree.anonymousGid()));
    }

    /** If all users are squashed, the kernel would check the permissions of the wrong user. */
    @Override
    public boolean checksPermissions() {
        return tree.squash() == ExportedTree.Squash.ALL;
    }

    @Override
    public boolean squashes(Caller caller) {
        return tree.isSquashed(caller);
    }

    @Override
    public void attach(KernelCache cache) {
        kernel = Optional.of(cache);
        super.attach(cache);
    }

    @Override
    public Entry lookup(Caller caller, InodeId parent, Name name) {
        require(caller, parent, AccessRules.EXECUTE);
        return withNameValidity(nameValidNanos(parent), super.lookup(caller, parent, name));
    }

    /** The kernel shares cached names among all users, so it must not cache those that the anonymous user may not look up. */
    private long nameValidNanos(InodeId directory) {
        return AccessRules.allows(anonymous, inode(directory, Optional.empty()), AccessRules.EXECUTE)
                ? NAME_VALID_NANOS_MAX
                : 0;
    }

    private static Entry withNameValidity(long nanosMax, Entry entry) {
        return new Entry(entry.attributes(), Math.min(nanosMax, entry.entryValidNanos()), entry.attributesValidNanos());
    }

    @Override
    public long missingValidNanos(InodeId parent, Name name) {
        return Math.min(nameValidNanos(parent), super.missingValidNanos(parent, name));
    }

    @Override
    public void readDirectory(Caller caller, InodeId directory, HandleId handle, long cookie, DirectorySink sink) {
        long nanosMax = sink.wantsEntries() ? nameValidNanos(directory) : 0;
        super.readDirectory(caller, directory, handle, cookie, new DirectorySink() {
            @Override
            public boolean offer(byte[] name, InodeId inode, InodeType type, long next, Optional<Entry> entry) {
                return sink.offer(name, inode, type, next, entry.map(found -> withNameValidity(nanosMax, found)));
            }

            @Override
            public boolean wantsEntries() {
                return sink.wantsEntries();
            }

            @Override
            public Optional<ListingEnd> end() {
                return sink.end();
            }
        });
    }

    @Override
    public Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        return withNameValidity(nameValidNanos(parent), super.makeNode(caller, parent, name, mode, device));
    }

    @Override
    public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        return withNameValidity(nameValidNanos(parent), super.makeDirectory(caller, parent, name, mode));
    }

    @Override
    public Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        return withNameValidity(nameValidNanos(parent), super.makeSymlink(caller, parent, name, target));
    }

    @Override
    public Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        return withNameValidity(nameValidNanos(newParent), super.link(caller, inode, newParent, newName));
    }

    @Override
    public Opened open(Caller caller, InodeId inode, int flags) {
        require(caller, inode, AccessRules.wantedByOpen(flags));
        if ((flags & O_TRUNC) != 0) {
            clearSetId(caller, inode, Optional.empty());
        }
        return super.open(caller, inode, flags);
    }

    @Override
    public Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        long nanosMax = nameValidNanos(parent);
        Created created = openOrCreate(caller, parent, name, mode, flags);
        return new Created(withNameValidity(nanosMax, created.entry()), created.opened());
    }

    /** An existing file is opened as by {@link #open}; the supernode checks the creation of a new one. */
    private Created openOrCreate(Caller caller, InodeId parent, Name name, int mode, int flags) {
        if (!tree.isSquashed(caller) || (flags & O_EXCL) != 0) {
            return super.create(caller, parent, name, mode, flags);
        }
        while (true) {
            Optional<Entry> existing = find(caller, parent, name);
            if (existing.isPresent()) {
                return new Created(
                        existing.get(), open(caller, existing.get().attributes().inode(), flags));
            }
            try {
                // The create is exclusive, so that a file that another user has just created is not opened unchecked.
                return super.create(caller, parent, name, mode, flags | O_EXCL);
            } catch (FsException e) {
                if (e.errno() != Errno.EEXIST) {
                    throw e;
                }
            }
        }
    }

    private Optional<Entry> find(Caller caller, InodeId parent, Name name) {
        try {
            return Optional.of(lookup(caller, parent, name));
        } catch (FsException e) {
            if (e.errno() != Errno.ENOENT) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public HandleId openDirectory(Caller caller, InodeId directory) {
        require(caller, directory, AccessRules.READ);
        return super.openDirectory(caller, directory);
    }

    @Override
    public Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        if (!squashes(caller)) {
            return super.setAttributes(caller, inode, handle, change);
        }
        InodeAccess before = inode(inode, handle);
        if (change.sizeBytes().isPresent() && handle.isEmpty()) {
            AccessRules.require(anonymous, before, AccessRules.WRITE);
        }
        AccessRules.requireChange(anonymous, before, change);
        return super.setAttributes(caller, inode, handle, SetIdRules.withEffects(anonymous, before, change));
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        clearSetId(caller, inode, Optional.of(handle));
        super.write(caller, inode, handle, offset, source, flags);
    }

    @Override
    public void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        clearSetId(caller, inode, Optional.of(handle));
        super.allocate(caller, inode, handle, mode, offset, length);
    }

    @Override
    public long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
        clearSetId(caller, target.inode(), Optional.of(target.handle()));
        return super.copyRange(caller, source, target, lengthBytes);
    }

    private void clearSetId(Caller caller, InodeId inode, Optional<HandleId> handle) {
        if (squashes(caller)) {
            InodeAccess file = inode(inode, handle);
            changeMode(caller, inode, file, SetIdRules.afterWrite(anonymous, file));
        }
    }

    private void changeMode(Caller caller, InodeId inode, InodeAccess before, int mode) {
        if (mode != before.mode()) {
            super.setAttributes(caller, inode, Optional.empty(), AttributeChange.NONE.withMode(mode));
            kernel.ifPresent(cache -> cache.invalidateAttributes(inode));
        }
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        ByteString key = ByteString.copyFrom(name);
        if (squashes(caller) && XattrRules.isReadRestricted(key)) {
            XattrRules.requireRead(anonymous, inode(inode, Optional.empty()), key);
        }
        return super.getXattr(caller, inode, name);
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        int uid = squashes(caller) ? anonymous.uid() : caller.uid();
        return super.listXattrs(caller, inode).stream()
                .filter(name -> XattrRules.isListed(uid, ByteString.copyFrom(name)))
                .toList();
    }

    @Override
    public void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        if (squashes(caller) && XattrRules.ACCESS_ACL.equals(ByteString.copyFrom(name))) {
            InodeAccess before = inode(inode, Optional.empty());
            XattrRules.requireWrite(anonymous, before, XattrRules.ACCESS_ACL);
            changeMode(caller, inode, before, SetIdRules.afterChmod(anonymous, before.gid(), before.mode()));
        }
        super.setXattr(caller, inode, name, value, mode);
    }

    /**
     * The kernel removes a file's capabilities before it sends a write or a chown, which may then be refused. Those operations remove
     * them too, and EOPNOTSUPP is the only error after which the kernel continues.
     */
    @Override
    public void removeXattr(Caller caller, InodeId inode, byte[] name) {
        if (squashes(caller) && XattrRules.CAPABILITY.equals(ByteString.copyFrom(name))) {
            throw new FsException(Errno.EOPNOTSUPP, "a squashed user cannot remove capabilities");
        }
        super.removeXattr(caller, inode, name);
    }

    private void require(Caller caller, InodeId inode, int wanted) {
        if (squashes(caller)) {
            AccessRules.require(anonymous, inode(inode, Optional.empty()), wanted);
        }
    }

    private InodeAccess inode(InodeId inode, Optional<HandleId> handle) {
        return InodeAccess.of(this, getAttributes(Caller.ROOT, inode, handle));
    }
}
