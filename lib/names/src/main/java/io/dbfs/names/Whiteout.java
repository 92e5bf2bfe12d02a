package io.dbfs.names;

import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.Caller;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;

/** The whiteout of overlayfs, which hides a name of a lower layer: a character device 0/0 without permissions. */
final class Whiteout {
    private Whiteout() {}

    /** Creates a whiteout that is to get a name in {@code parent}. */
    static Inode make(NamesTransaction transaction, Inode.Builder parent, Caller caller) {
        return Create.owned(transaction.create(InodeType.CHARACTER_DEVICE), parent, caller)
                .build();
    }
}
