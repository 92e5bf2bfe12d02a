package io.dbfs.names;

import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.InodeOrBuilder;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.SetIdentityOperation;
import java.util.Optional;

/** Refuses with EPERM the changes of names and attributes that inode flags forbid, as Linux does in fs/namei.c and fs/attr.c. */
final class Protection {
    private Protection() {}

    static InodeFlags of(InodeOrBuilder inode) {
        return new InodeFlags(inode.getFlags());
    }

    /** Checks that an entry may be removed or replaced. */
    static void requireRemovable(NamesTransaction transaction, InodeId directory, EntryRecord entry) {
        of(transaction.get(directory)).requireNone();
        of(transaction.get(new InodeId(entry.getInode()))).requireNone();
    }

    static void requireRenamable(
            NamesTransaction transaction, RenameOperation request, EntryRecord source, Optional<EntryRecord> target) {
        requireRemovable(transaction, InodeId.of(request.getParent()), source);
        if (target.isPresent()) {
            requireRemovable(transaction, InodeId.of(request.getNewParent()), target.get());
        } else {
            of(transaction.get(InodeId.of(request.getNewParent()))).requireMutable();
        }
    }

    /** Checks that attributes may be changed. An append-only inode permits only setting times to now, as a write does. */
    static void requireChangeable(InodeOrBuilder inode, SetIdentityOperation request) {
        boolean touches = !request.hasMode()
                && !request.hasUid()
                && !request.hasGid()
                && !request.hasAtimeNanos()
                && !request.hasMtimeNanos();
        if (touches) {
            of(inode).requireMutable();
        } else {
            of(inode).requireNone();
        }
    }
}
