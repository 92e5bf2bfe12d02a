package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NameIndex;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.Orphans;
import io.dbfs.names.state.PublishedChanges;
import io.dbfs.proto.Caller;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.RenameOperation;
import java.util.Optional;

/** renameat2(2) with all flags; checks errors in the same order as Linux. */
record Rename(RenameOperation request, Caller caller) implements Operation {
    @Override
    public Result apply(NamesTransaction transaction) {
        if (request.getExchange() && (request.getNoReplace() || request.getWhiteout())) {
            throw new FsException(Errno.EINVAL, "RENAME_EXCHANGE with RENAME_NOREPLACE or RENAME_WHITEOUT");
        }
        ByteString newName = Names.checked(request.getNewName());
        InodeId parent = InodeId.of(request.getParent());
        NamesReader.requireDirectory(transaction.get(parent));
        InodeId newParent = InodeId.of(request.getNewParent());
        NamesReader.requireDirectory(transaction.get(newParent));
        EntryRecord source = transaction.requireEntry(parent, Names.checked(request.getName()));
        Optional<EntryRecord> target = transaction.reader().entry(newParent, newName);
        requireFlags(target);
        requireExpected(target);
        requireNoLoop(transaction, source, target);
        if (target.isPresent() && target.get().getInode() == source.getInode()) {
            return Result.of(transaction.get(new InodeId(source.getInode())));
        }
        Protection.requireRenamable(transaction, request, source, target);
        if (request.getExchange()) {
            return exchange(transaction, source, target.orElseThrow());
        }
        return move(transaction, source, target, newName);
    }

    private void requireFlags(Optional<EntryRecord> target) {
        if (target.isPresent() && request.getNoReplace()) {
            throw new FsException(Errno.EEXIST);
        }
        if (target.isEmpty() && request.getExchange()) {
            throw new FsException(Errno.ENOENT);
        }
    }

    private void requireExpected(Optional<EntryRecord> target) {
        long expected = request.getExpectedTarget();
        if (expected != 0
                && target.filter(entry -> entry.getInode() == expected).isEmpty()) {
            throw new FsException(Errno.ESTALE, "the target has been replaced or removed");
        }
    }

    /** A directory must not be moved into its own subtree or onto one of its ancestors. */
    private void requireNoLoop(NamesTransaction transaction, EntryRecord source, Optional<EntryRecord> target) {
        if (request.getParent() == request.getNewParent()) {
            return;
        }
        if (isDirectory(source)
                && holds(transaction, new InodeId(source.getInode()), InodeId.of(request.getNewParent()))) {
            throw new FsException(Errno.EINVAL, "rename of a directory into itself");
        }
        if (target.isPresent()
                && isDirectory(target.get())
                && holds(transaction, new InodeId(target.get().getInode()), InodeId.of(request.getParent()))) {
            throw new FsException(request.getExchange() ? Errno.EINVAL : Errno.ENOTEMPTY, "rename onto an ancestor");
        }
    }

    /** Whether {@code directory} is {@code ancestor} or below it. */
    private static boolean holds(NamesTransaction transaction, InodeId ancestor, InodeId directory) {
        InodeId current = directory;
        while (!current.equals(ancestor)) {
            if (current.equals(InodeId.ROOT)) {
                return false;
            }
            current = new InodeId(transaction.get(current).getParent());
        }
        return true;
    }

    private Result exchange(NamesTransaction transaction, EntryRecord source, EntryRecord target) {
        Inode.Builder parent = transaction.edit(InodeId.of(request.getParent()));
        Inode.Builder newParent = transaction.edit(InodeId.of(request.getNewParent()));
        Inode.Builder moved = moveInode(transaction, source, parent, newParent);
        Inode.Builder other = moveInode(transaction, target, newParent, parent);
        transaction.replaceEntry(newParent, target, moved.build());
        transaction.replaceEntry(parent, source, other.build());
        PublishedChanges.renamed(transaction, parent, source, newParent, target.getName(), moved);
        PublishedChanges.renamed(transaction, newParent, target, parent, source.getName(), other);
        return Result.of(moved);
    }

    private Result move(
            NamesTransaction transaction, EntryRecord source, Optional<EntryRecord> target, ByteString newName) {
        Inode.Builder parent = transaction.edit(InodeId.of(request.getParent()));
        Inode.Builder newParent = transaction.edit(InodeId.of(request.getNewParent()));
        Inode.Builder moved = moveInode(transaction, source, parent, newParent);
        if (target.isPresent()) {
            transaction.replaceEntry(newParent, target.get(), moved.build());
            Inode replaced = replace(transaction, source, target.get(), newParent.getId());
            PublishedChanges.unlinked(transaction, newParent, target.get(), replaced);
        } else {
            transaction.addEntry(newParent, newName, moved.build());
        }
        PublishedChanges.renamed(transaction, parent, source, newParent, newName, moved);
        if (request.getWhiteout()) {
            Inode whiteout = Whiteout.make(transaction, parent, caller);
            transaction.replaceEntry(parent, source, whiteout);
            PublishedChanges.named(transaction, parent, source.getName(), whiteout);
        } else {
            transaction.removeEntry(parent, source);
        }
        return Result.of(moved);
    }

    private static Inode.Builder moveInode(
            NamesTransaction transaction, EntryRecord entry, Inode.Builder parent, Inode.Builder newParent) {
        Inode.Builder inode = transaction.updateCtime(transaction.edit(new InodeId(entry.getInode())));
        NameIndex.move(transaction, inode, parent.getId(), entry.getCookie(), newParent.getId());
        if (isDirectory(entry)) {
            inode.setParent(newParent.getId());
        }
        return inode;
    }

    /** The inode of {@code target} loses its name in a directory. */
    private static Inode replace(NamesTransaction transaction, EntryRecord source, EntryRecord target, long directory) {
        if (isDirectory(target)) {
            if (!isDirectory(source)) {
                throw new FsException(Errno.EISDIR);
            }
            return RemoveDirectory.remove(transaction, new InodeId(target.getInode()));
        }
        if (isDirectory(source)) {
            throw new FsException(Errno.ENOTDIR);
        }
        return Orphans.dropName(transaction, new InodeId(target.getInode()), directory);
    }

    private static boolean isDirectory(EntryRecord entry) {
        return entry.getType() == InodeType.DIRECTORY;
    }

    /** The whiteout of overlayfs, which hides a name of a lower layer: a character device 0/0 without permissions. */
    private static final class Whiteout {
        private Whiteout() {}

        /** Creates a whiteout that is to get a name in {@code parent}. */
        static Inode make(NamesTransaction transaction, Inode.Builder parent, Caller caller) {
            return Create.owned(transaction.create(InodeType.CHARACTER_DEVICE), parent, caller)
                    .build();
        }
    }
}
