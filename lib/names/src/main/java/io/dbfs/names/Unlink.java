package io.dbfs.names;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.Orphans;
import io.dbfs.names.state.PublishedChanges;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.UnlinkOperation;

/** unlink(2). */
record Unlink(UnlinkOperation request) implements Operation {
    @Override
    public Result apply(NamesTransaction transaction) {
        InodeId directory = InodeId.of(request.getParent());
        Inode.Builder parent = transaction.editDirectory(directory);
        EntryRecord entry = transaction.requireEntry(directory, Names.checked(request.getName()));
        if (request.getExpectedInode() != 0 && request.getExpectedInode() != entry.getInode()) {
            throw new FsException(Errno.ESTALE, "the file has been replaced");
        }
        if (entry.getType() == InodeType.DIRECTORY) {
            throw new FsException(Errno.EISDIR);
        }
        Protection.requireRemovable(transaction, directory, entry);
        transaction.removeEntry(parent, entry);
        Inode inode = Orphans.dropName(transaction, new InodeId(entry.getInode()), parent.getId());
        PublishedChanges.unlinked(transaction, parent, entry, inode);
        return Result.of(inode);
    }
}
