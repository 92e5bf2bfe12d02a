package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.LockFence;

/** Fences writes made under expired locks: a partitioned mount may send them much later. */
final class Fence {
    private Fence() {}

    /** Accepts an operation made without locks or under a live lease; otherwise fails with EIO. */
    static void check(ContentsState state, ContentsOperation operation) {
        if (!operation.hasFence()) {
            return;
        }
        LockFence fence = operation.getFence();
        boolean live = ContentsTables.LOCK_HOLDERS
                .get(state.changes(), fence.getHolder())
                .filter(record -> !record.getEnding() && record.getLease() == fence.getLease())
                .isPresent();
        if (!live) {
            throw new FsException(
                    Errno.EIO,
                    "lock lease " + fence.getLease() + " of holder " + Long.toHexString(fence.getHolder())
                            + " has ended");
        }
    }
}
