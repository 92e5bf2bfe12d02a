package io.dbfs.names;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesLimits;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.SetPolicyCommand;

/**
 * Sets the home cluster policy of directories without changing timestamps. Deleted inodes and non-directories are
 * ignored.
 */
record SetPolicy(SetPolicyCommand request) implements Operation {
    @Override
    public Result apply(NamesTransaction transaction) {
        if (request.getDirectoriesCount() > NamesLimits.POLICY_DIRECTORIES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "directories: " + request.getDirectoriesCount() + " (expected: at most "
                            + NamesLimits.POLICY_DIRECTORIES_MAX + ")");
        }
        for (long directory : request.getDirectoriesList()) {
            InodeId id = InodeId.of(directory);
            boolean changes = transaction
                    .find(id)
                    .filter(inode ->
                            inode.getType() == InodeType.DIRECTORY && inode.getMirrored() != request.getMirrored())
                    .isPresent();
            if (changes) {
                transaction.edit(id).setMirrored(request.getMirrored());
            }
        }
        return Result.NONE;
    }
}
