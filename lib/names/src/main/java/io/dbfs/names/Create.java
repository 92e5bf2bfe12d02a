package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.NamesLimits;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.PublishedChanges;
import io.dbfs.proto.Caller;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeOrBuilder;
import io.dbfs.proto.InodeType;
import java.util.Optional;

/** open(O_CREAT), mkdir, mknod, symlink. */
record Create(CreateOperation request, Caller caller, HomeChoice home) implements Operation {
    private static final int PERMISSIONS = 07777;
    private static final int SYMLINK_MODE = 0777;
    private static final int SET_GID = 02000;

    @Override
    public Result apply(NamesTransaction transaction) {
        ByteString name = Names.checked(request.getName());
        requireType();
        Inode.Builder parent = transaction.editDirectory(InodeId.of(request.getParent()));
        Optional<EntryRecord> existing = transaction.reader().entry(new InodeId(parent.getId()), name);
        if (existing.isPresent()) {
            return Result.of(open(transaction, existing.get()));
        }
        Protection.of(parent).requireMutable();
        Inode.Builder inode = make(transaction, parent);
        transaction.addEntry(parent, name, inode.build());
        PublishedChanges.named(transaction, parent, name, inode);
        return Result.ofCreated(inode);
    }

    private void requireType() {
        switch (request.getType()) {
            case REGULAR -> home.require();
            case SYMLINK -> requireTarget(request.getSymlinkTarget());
            case DIRECTORY, FIFO, SOCKET, CHARACTER_DEVICE, BLOCK_DEVICE -> {}
            case INODE_TYPE_UNSPECIFIED, UNRECOGNIZED -> throw new FsException(Errno.EINVAL, "no inode type");
        }
    }

    private static void requireTarget(ByteString target) {
        if (target.isEmpty()) {
            throw new FsException(Errno.ENOENT, "empty symlink target");
        }
        if (target.size() > NamesLimits.SYMLINK_BYTES_MAX) {
            throw new FsException(
                    Errno.ENAMETOOLONG,
                    "symlink target of " + target.size() + " bytes (expected: <= " + NamesLimits.SYMLINK_BYTES_MAX
                            + ")");
        }
        for (byte b : target) {
            if (b == 0) {
                throw new FsException(Errno.EINVAL, "symlink target contains NUL");
            }
        }
    }

    private Inode open(NamesTransaction transaction, EntryRecord existing) {
        if (request.getExclusive()
                || request.getType() != InodeType.REGULAR
                || existing.getType() != InodeType.REGULAR) {
            throw new FsException(Errno.EEXIST);
        }
        return transaction.get(new InodeId(existing.getInode()));
    }

    private Inode.Builder make(NamesTransaction transaction, Inode.Builder parent) {
        InodeOrBuilder policies = policySource(transaction, parent);
        Inode.Builder inode =
                owned(transaction.create(request.getType()), parent, caller).setMode(request.getMode() & PERMISSIONS);
        switch (request.getType()) {
            case REGULAR -> inode.setHomeCluster(home.in(parent).value());
            case DIRECTORY ->
                inode.setParent(parent.getId())
                        .setMode(inode.getMode() | (parent.getMode() & SET_GID))
                        .setMirrored(policies.getMirrored());
            case SYMLINK -> {
                inode.setMode(SYMLINK_MODE).setSize(request.getSymlinkTarget().size());
                NamesTables.SYMLINKS.put(transaction.state(), new InodeId(inode.getId()), request.getSymlinkTarget());
            }
            case CHARACTER_DEVICE, BLOCK_DEVICE -> inode.setDevice(request.getDevice());
            case FIFO, SOCKET -> {}
            case INODE_TYPE_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalStateException("validated before");
        }
        SetStorageClass.inherit(policies, inode);
        if (request.getType() != InodeType.SYMLINK) {
            AccessLists.inherit(transaction, parent, inode, request.getUmask());
        }
        return inode;
    }

    private InodeOrBuilder policySource(NamesTransaction transaction, InodeOrBuilder parent) {
        return request.getPolicySource() != 0
                        && parent.getId() == InodeId.TRANSFERS.value()
                        && transaction.state().at().level() >= FeatureLevel.RELEASE_0_4
                ? transaction.get(InodeId.of(request.getPolicySource()))
                : parent;
    }

    /** Sets a new inode's owner and group: the caller's, or the parent's group if that has set-group-id. */
    static Inode.Builder owned(Inode.Builder inode, InodeOrBuilder parent, Caller caller) {
        boolean inheritsGroup = (parent.getMode() & SET_GID) != 0;
        return inode.setUid(caller.getUid()).setGid(inheritsGroup ? parent.getGid() : caller.getGid());
    }
}
