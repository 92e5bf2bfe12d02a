package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.proto.Caller;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.DecidedOperation;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.JournalStateOrBuilder;
import io.dbfs.proto.LinkOperation;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.RemoveDirectoryOperation;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.StampedNameOperation;
import io.dbfs.proto.UnlinkOperation;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Applies one entry of a revoked journal to a namespace that other mounts may have changed since. An entry only removes or
 * replaces the inodes that its program saw. A file that cannot get its name is saved in {@link LostAndFound}.
 */
final class EntryReplay {
    private final ReplayTransaction changes;
    private final LostAndFound recovery;
    private final DecidedOperation decided;
    private final NameOperation operation;
    private final JournalStateOrBuilder journal;
    private final List<Long> rewritten;

    /** @param rewritten files that must not be deleted, because other mounts have written to them */
    EntryReplay(
            ReplayTransaction changes,
            LostAndFound recovery,
            DecidedOperation decided,
            JournalStateOrBuilder journal,
            List<Long> rewritten) {
        this.changes = changes;
        this.recovery = recovery;
        this.decided = decided;
        this.operation = decided.getOperation();
        this.journal = journal;
        this.rewritten = rewritten;
    }

    /** Returns false if the change is lost: it was neither applied nor saved, and it has not become unnecessary. */
    boolean apply() {
        return switch (operation.getOperationCase()) {
            case CREATE -> create(operation.getCreate());
            case LINK -> link(operation.getLink());
            case UNLINK ->
                remove(operation.getUnlink().getParent(), operation.getUnlink().getName(), decided.getSource());
            case REMOVE_DIRECTORY ->
                remove(
                        operation.getRemoveDirectory().getParent(),
                        operation.getRemoveDirectory().getName(),
                        decided.getSource());
            case RENAME -> rename(operation.getRename());
            case SET_IDENTITY, SET_XATTR, REMOVE_XATTR -> changeAttributes();
            case TOUCH -> succeeds(operation.toBuilder());
            case CREATE_UNNAMED, RELEASE_ORPHANS, OPERATION_NOT_SET ->
                throw new IllegalArgumentException("not an operation of a journal");
        };
    }

    private boolean create(CreateOperation create) {
        LongPredicate createIn = directory -> changes.execute(StampedNameOperation.newBuilder()
                        .setOperation(operation.toBuilder()
                                .setCreate(
                                        create.toBuilder().setParent(directory).setExclusive(true)))
                        // The contents are already there, whatever the policy of the directory is now.
                        .setHomeCluster(JournalRules.home(decided))
                        .setNewInode(journal.getNextInode()))
                .isPresent();
        return createIn.test(create.getParent()) || save(create.getParent(), operation.getCaller(), createIn);
    }

    private boolean link(LinkOperation link) {
        Optional<Inode> file = changes.inode(link.getInode());
        if (file.isEmpty()) {
            return false;
        }
        LongPredicate linkIn = directory ->
                succeeds(operation.toBuilder().setLink(link.toBuilder().setParent(directory)));
        return linkIn.test(link.getParent()) || save(link.getParent(), ownerOf(file.get()), linkIn);
    }

    /** Nothing is left to do if another mount has already removed, moved or replaced the inode. */
    private boolean remove(long parent, ByteString name, long inode) {
        long directory = locate(parent, name, inode);
        if (directory == 0) {
            return true;
        }
        NameOperation.Builder removal = NameOperation.newBuilder().setCaller(operation.getCaller());
        if (changes.inode(inode).orElseThrow().getType() == InodeType.DIRECTORY) {
            removal.setRemoveDirectory(
                    RemoveDirectoryOperation.newBuilder().setParent(directory).setName(name));
        } else {
            removal.setUnlink(UnlinkOperation.newBuilder().setParent(directory).setName(name));
        }
        return !rewritten.contains(inode) && succeeds(removal);
    }

    private boolean rename(RenameOperation rename) {
        long from = locate(rename.getParent(), rename.getName(), decided.getSource());
        if (from == 0) {
            return false;
        }
        RenameOperation located = rename.toBuilder().setParent(from).build();
        if (rename.getExchange()) {
            long to = locate(rename.getNewParent(), rename.getNewName(), decided.getTarget());
            return to != 0
                    && succeeds(
                            operation.toBuilder().setRename(located.toBuilder().setNewParent(to)));
        }
        Inode source = changes.inode(decided.getSource()).orElseThrow();
        boolean moved = moveTo(rename.getNewParent(), located)
                || (maySave(source, from != rename.getParent())
                        && save(rename.getNewParent(), ownerOf(source), directory -> moveTo(directory, located)));
        if (moved) {
            // The inode that the program replaced may be in another place than the one that has received the source.
            var _ = remove(rename.getNewParent(), rename.getNewName(), decided.getTarget());
        }
        return moved;
    }

    private boolean moveTo(long directory, RenameOperation rename) {
        long target = changes.lookup(directory, rename.getNewName());
        boolean expected = target == 0
                || target == decided.getSource()
                || (target == decided.getTarget() && !rewritten.contains(target));
        return expected
                && succeeds(operation.toBuilder().setRename(rename.toBuilder().setNewParent(directory)));
    }

    /** A directory that existed before the journal stays where it is, because other mounts may be working in it. */
    private boolean maySave(Inode source, boolean wasSaved) {
        long id = source.getId();
        return wasSaved
                || source.getType() != InodeType.DIRECTORY
                || (journal.getEndInode() - LeaseCommands.INODE_RANGE <= id && id < journal.getEndInode());
    }

    /** The permission for the change was checked against the owner of that time. */
    private boolean changeAttributes() {
        return changes.inode(JournalRules.attributesOf(operation))
                .map(inode -> inode.getUid() == decided.getOwner() && succeeds(operation.toBuilder()))
                .orElse(true);
    }

    /** The directory in which an inode has this name now: the parent or its substitute; 0 if it is in neither. */
    private long locate(long parent, ByteString name, long inode) {
        return inode != 0 && changes.lookup(parent, name) == inode ? parent : recovery.find(parent, name, inode);
    }

    private boolean save(long parent, Caller owner, LongPredicate putIn) {
        long substitute = recovery.substitute(parent, owner);
        return substitute != 0 && putIn.test(substitute);
    }

    private boolean succeeds(NameOperation.Builder change) {
        return changes.execute(change).isPresent();
    }

    private static Caller ownerOf(Inode inode) {
        return Caller.newBuilder().setUid(inode.getUid()).setGid(inode.getGid()).build();
    }
}
