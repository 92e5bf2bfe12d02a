package io.dbfs.names;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.common.StorageClasses;
import io.dbfs.names.state.NamesLimits;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeOrBuilder;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.SetStorageClassRequest;
import io.dbfs.proto.StorageClass;

/** Sets the storage class of directories and regular files; no time changes. Other inodes and those that are gone are ignored. */
record SetStorageClass(SetStorageClassRequest request) implements Operation {
    @Override
    public Result apply(NamesTransaction transaction) {
        if (request.getInodesCount() > NamesLimits.POLICY_DIRECTORIES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "inodes: " + request.getInodesCount() + " (expected: at most " + NamesLimits.POLICY_DIRECTORIES_MAX
                            + ")");
        }
        ReplicaLimits.requireValid(request.getStorageClass().getReplicas());
        for (long number : request.getInodesList()) {
            InodeId id = InodeId.of(number);
            if (transaction.find(id).filter(this::changes).isPresent()) {
                Inode.Builder inode = transaction.edit(id);
                StorageClass storage = changed(inode);
                inode.clearStorageClass();
                inode.setClassUnfinished(isUnfinished(inode));
                if (!StorageClasses.isDefault(storage)) {
                    inode.setStorageClass(storage);
                }
            }
        }
        return Result.NONE;
    }

    private StorageClass changed(InodeOrBuilder inode) {
        return StorageClasses.change(inode.getStorageClass(), request.getStorageClass(), request.getParts());
    }

    private boolean changes(InodeOrBuilder inode) {
        return (inode.getType() == InodeType.DIRECTORY || inode.getType() == InodeType.REGULAR)
                && (!inode.getStorageClass().equals(changed(inode))
                        || inode.getClassUnfinished() != isUnfinished(inode));
    }

    private boolean isUnfinished(InodeOrBuilder inode) {
        return request.getUnfinished() && inode.getType() == InodeType.DIRECTORY;
    }

    /** Gives a new directory or regular file the class of its parent. */
    static void inherit(InodeOrBuilder parent, Inode.Builder inode) {
        if (parent.hasStorageClass()
                && (inode.getType() == InodeType.DIRECTORY || inode.getType() == InodeType.REGULAR)) {
            inode.setStorageClass(parent.getStorageClass());
        }
    }
}
