package io.dbfs.names;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.Orphans;
import io.dbfs.names.state.PublishedChanges;
import io.dbfs.proto.Caller;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.RemoveDirectoryOperation;

/**
 * rmdir(2). Entries can no longer be looked up or created in the directory; its attributes remain while a program has it open.
 */
record RemoveDirectory(RemoveDirectoryOperation request, Caller caller) implements Operation {
    @Override
    public Result apply(NamesTransaction transaction) {
        InodeId directory = InodeId.of(request.getParent());
        Inode.Builder parent = transaction.editDirectory(directory);
        EntryRecord entry = transaction.requireEntry(directory, Names.checked(request.getName()));
        if (entry.getType() != InodeType.DIRECTORY) {
            throw new FsException(Errno.ENOTDIR);
        }
        Protection.requireRemovable(transaction, directory, entry);
        if (request.getOnlyPlain()
                && transaction.state().at().level() >= FeatureLevel.RELEASE_0_4
                && !DirectorySettings.isPlain(transaction.reader(), new InodeId(entry.getInode()), caller)) {
            throw new FsException(Errno.ENOTEMPTY, "the directory has settings of its own");
        }
        transaction.removeEntry(parent, entry);
        Inode removed = remove(transaction, new InodeId(entry.getInode()));
        PublishedChanges.unlinked(transaction, parent, entry, removed);
        return Result.of(removed);
    }

    /** Orphans a directory whose entry was removed; ENOTEMPTY. */
    static Inode remove(NamesTransaction transaction, InodeId id) {
        Inode.Builder directory = transaction.edit(id);
        if (directory.getSize() != 0) {
            throw new FsException(Errno.ENOTEMPTY);
        }
        transaction.updateCtime(directory).setLinkCount(0);
        Inode last = directory.build();
        Orphans.abandon(transaction, last, last.getParent());
        return last;
    }
}
