package io.dbfs.names;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesLimits;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.TouchInodesOperation;

/** Updates the atimes of directories and symlinks; nothing else changes. */
record TouchInodes(TouchInodesOperation request) implements Operation {
    @Override
    public Result apply(NamesTransaction transaction) {
        if (request.getAccessesCount() > NamesLimits.TOUCHED_INODES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "accesses: " + request.getAccessesCount() + " (expected: at most " + NamesLimits.TOUCHED_INODES_MAX
                            + ")");
        }
        for (TouchInodesOperation.Access access : request.getAccessesList()) {
            if (access.getInode() == 0) {
                continue;
            }
            InodeId id = new InodeId(access.getInode());
            boolean later = transaction
                    .find(id)
                    .filter(inode -> inode.getAtimeNanos() < access.getAtimeNanos())
                    .isPresent();
            if (later) {
                transaction.edit(id).setAtimeNanos(access.getAtimeNanos());
            }
        }
        return Result.NONE;
    }
}
