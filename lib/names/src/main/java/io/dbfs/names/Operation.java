package io.dbfs.names;

import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.Inode;
import org.jspecify.annotations.Nullable;

/** One name operation with everything needed to decide it. */
public interface Operation {
    /**
     * Makes the operation's changes.
     *
     * @throws io.dbfs.common.FsException if the operation fails; the transaction is then discarded
     */
    Result apply(NamesTransaction transaction);

    /**
     * Result of an operation.
     *
     * @param inode the inode after the operation; null if it concerns none
     * @param created whether a new inode was created
     */
    record Result(@Nullable Inode inode, boolean created) {
        static final Result NONE = new Result(null, /* created= */ false);

        static Result ofCreated(Inode.Builder inode) {
            return new Result(inode.build(), /* created= */ true);
        }

        static Result of(Inode inode) {
            return new Result(inode, /* created= */ false);
        }

        static Result of(Inode.Builder inode) {
            return of(inode.build());
        }
    }
}
