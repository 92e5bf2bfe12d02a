package io.dbfs.names;

import io.dbfs.machine.Transaction;
import io.dbfs.proto.DecidedOperationOrBuilder;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.StampedNameOperation;
import java.util.ArrayList;
import java.util.List;

/** The rules shared by the mount that decides an operation and the supernode that repeats it. */
public final class JournalRules {
    /** Entries of one batch. */
    public static final int BATCH_ENTRIES_MAX = 1024;

    private static final long FNV_PRIME = 0x100000001b3L;

    private JournalRules() {}

    /** Whether a mount may decide this kind of operation. Others depend on sessions, or create an inode on the side. */
    public static boolean isLocal(NameOperation operation) {
        return switch (operation.getOperationCase()) {
            case CREATE, LINK, UNLINK, REMOVE_DIRECTORY, SET_IDENTITY, SET_XATTR, REMOVE_XATTR, TOUCH -> true;
            case RENAME -> !operation.getRename().getWhiteout();
            case CREATE_UNNAMED, RELEASE_ORPHANS, OPERATION_NOT_SET -> false;
        };
    }

    /**
     * Applies an operation.
     *
     * @param state has the operation's time
     * @param journal that must hold all that the operation reads, if the state has journals
     */
    public static NameOutcome decide(
            Transaction state, DecidedOperationOrBuilder decided, long newInode, long journal) {
        NamesCommand command = NamesCommand.newBuilder()
                .setOperation(StampedNameOperation.newBuilder()
                        .setOperation(decided.getOperation())
                        .setHomeCluster(decided.getHome().getUsual())
                        .setMirroredHomeCluster(decided.getHome().getMirrored())
                        .setNewInode(newInode))
                .build();
        return NamespaceCommands.decide(journal, state, command);
    }

    /** The cluster that has the contents of the regular file that an operation has created; 0 for other operations. */
    public static int home(DecidedOperationOrBuilder decided) {
        // A mount only names a mirrored cluster if it has used it.
        return decided.getHome().getMirrored() != 0
                ? decided.getHome().getMirrored()
                : decided.getHome().getUsual();
    }

    /** The inode whose attributes an operation changes; 0 for other operations. */
    public static long attributesOf(NameOperation operation) {
        return switch (operation.getOperationCase()) {
            case SET_IDENTITY -> operation.getSetIdentity().getInode();
            case SET_XATTR -> operation.getSetXattr().getInode();
            case REMOVE_XATTR -> operation.getRemoveXattr().getInode();
            default -> 0;
        };
    }

    /** Whether the outcome's inode has a lease of its own from now on: a new directory, or a file with one more link. */
    public static boolean beginsLease(NameOperation operation, NameOutcome outcome) {
        return operation.hasLink()
                || (outcome.getCreated() && outcome.getInode().getType() == InodeType.DIRECTORY);
    }

    /** The inodes that an operation has changed. No lease covers those that have no link any more. */
    public static List<Inode> changed(NameOutcome outcome) {
        List<Inode> inodes = new ArrayList<>(outcome.getAlsoChangedList());
        if (outcome.hasInode()) {
            inodes.add(outcome.getInode());
        }
        return inodes;
    }

    /**
     * Hashes the parts of an outcome that programs see. The serialized bytes are unsuitable, because a later release
     * may add fields.
     */
    public static long digest(NameOutcome outcome) {
        long sum = 0;
        for (Inode inode : changed(outcome)) {
            long hash = inode.getId() * FNV_PRIME;
            for (long field :
                    new long[] {inode.getMode(), inode.getUid(), inode.getGid(), inode.getLinkCount(), inode.getSize()
                    }) {
                hash = (hash ^ field) * FNV_PRIME;
            }
            sum += hash;
        }
        return sum;
    }
}
