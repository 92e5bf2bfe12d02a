package io.dbfs.names;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.PublishedChanges;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.SetIdentityOperation;

/** chmod(2), chown(2), chattr(1), and utimensat(2) of what is not a regular file. */
public record SetIdentity(SetIdentityOperation request) implements Operation {
    private static final int PERMISSIONS = 07777;
    private static final int SET_UID = 04000;
    private static final int SET_GID = 02000;
    private static final int GROUP_EXECUTE = 0010;

    @Override
    public Result apply(NamesTransaction transaction) {
        Inode.Builder inode = transaction.edit(InodeId.of(request.getInode()));
        if (request.hasFlags()) {
            inode.setFlags(new InodeFlags(request.getFlags()).bits());
        } else {
            Protection.requireChangeable(inode, request);
        }
        if (request.hasUid() || request.hasGid()) {
            changeOwner(inode);
            Capability.drop(transaction, inode);
        }
        if (request.hasMode()) {
            if (inode.getType() == InodeType.SYMLINK) {
                throw new FsException(Errno.EOPNOTSUPP, "mode of a symlink");
            }
            AccessLists.changeMode(transaction, inode, request.getMode() & PERMISSIONS);
        }
        changeTimes(inode, transaction.now());
        transaction.updateCtime(inode);
        PublishedChanges.attributes(transaction, inode);
        return Result.of(inode);
    }

    /** Changes the owner and drops set-user-id and set-group-id: as in Linux they do not survive this, even by root. */
    private void changeOwner(Inode.Builder inode) {
        if (request.hasUid()) {
            inode.setUid(request.getUid());
        }
        if (request.hasGid()) {
            inode.setGid(request.getGid());
        }
        if (inode.getType() == InodeType.DIRECTORY) {
            return;
        }
        int lost = SET_UID | ((inode.getMode() & GROUP_EXECUTE) != 0 ? SET_GID : 0);
        inode.setMode(inode.getMode() & ~lost);
    }

    private void changeTimes(Inode.Builder inode, long now) {
        if (request.getAtimeNow()) {
            inode.setAtimeNanos(now);
        } else if (request.hasAtimeNanos()) {
            inode.setAtimeNanos(request.getAtimeNanos());
        }
        if (request.getMtimeNow()) {
            inode.setMtimeNanos(now);
        } else if (request.hasMtimeNanos()) {
            inode.setMtimeNanos(request.getMtimeNanos());
        }
    }

    /** Whether the inode is a regular file with set-user-id, set-group-id or capabilities. */
    public static boolean isPrivileged(Inode inode) {
        return inode.getType() == InodeType.REGULAR
                && ((inode.getMode() & (SET_UID | SET_GID)) != 0 || inode.getHasCapability());
    }
}
