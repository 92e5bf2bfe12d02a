package io.dbfs.names;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.LogPositions;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.names.state.NameIndex;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.Orphans;
import io.dbfs.proto.DeleteOrphansCommand;
import io.dbfs.proto.IndexNamesCommand;
import io.dbfs.proto.IndexNamesOutcome;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.ReserveInodesCommand;
import io.dbfs.proto.ReservedInodes;
import io.dbfs.proto.StampedNameOperation;

/** Commands on the directory tree and its inodes. */
final class NamespaceCommands {
    private NamespaceCommands() {}

    /** Applies an operation that a client has sent to the supernode. */
    static NameOutcome execute(Transaction state, NamesCommand command) {
        NameOutcome outcome = decide(LeaseTable.NOBODY, state, command);
        if (command.getOperation().getOperation().getWithLogPosition()
                && state.at().level() >= FeatureLevel.LOCAL_DECISIONS) {
            return outcome.toBuilder()
                    .setLogPosition(LogPositions.of(state.at()))
                    .build();
        }
        return outcome;
    }

    /**
     * Applies an operation, unless it conflicts with the directory lease of another journal.
     *
     * @param journal the journal that contains the operation, or {@link LeaseTable#NOBODY}
     */
    static NameOutcome decide(long journal, Transaction state, NamesCommand command) {
        NamesTransaction transaction =
                new NamesTransaction(state, command.getOperation().getNewInode(), journal);
        return unlessLeased(transaction, command, NamespaceCommands::applyOperation);
    }

    /** Changes a setting of directories, unless a mount holds a lease on one of them. */
    static NameOutcome configure(Transaction state, NamesCommand command, Operation setting) {
        return unlessLeased(new NamesTransaction(state, 0), command, (transaction, _) -> {
            setting.apply(transaction);
            return NameOutcome.getDefaultInstance();
        });
    }

    static ReservedInodes reserveInodes(NamesTransaction transaction, ReserveInodesCommand command) {
        long first = transaction.reserveInodes(command.getCount());
        return ReservedInodes.newBuilder().setFirst(first).build();
    }

    /** Ends all journals, which hold reserved IDs, and continues far beyond the IDs that are known to be reserved. */
    static void skipInodes(Transaction state, long lastKnown) {
        LeaseCommands.endAll(state);
        NamesTransaction transaction = new NamesTransaction(state, 0);
        transaction.reserveInodes(
                Math.max(0, lastKnown - transaction.namespace().getLastInode()) + StateMachine.RESTORE_GAP);
        transaction.flush();
    }

    static IndexNamesOutcome indexNames(NamesTransaction transaction, IndexNamesCommand command) {
        boolean complete = NameIndex.extend(transaction, command.getNames());
        return IndexNamesOutcome.newBuilder().setComplete(complete).build();
    }

    static void deleteOrphans(NamesTransaction transaction, DeleteOrphansCommand command) {
        command.getInodesList().forEach(inode -> Orphans.delete(transaction, new InodeId(inode)));
    }

    private static NameOutcome unlessLeased(
            NamesTransaction transaction, NamesCommand command, CommandRoute.Step<NameOutcome> step) {
        NameOutcome outcome = CommandRoute.attempt(transaction, command, step, CommandRoute::refused);
        if (transaction.conflicts().isEmpty()) {
            return outcome;
        }
        // This also overrides a failure, which may be due to names that the holder has changed.
        transaction.state().discard();
        return NameOutcome.newBuilder()
                .setRefusal(Refusals.of(Errno.EAGAIN, "a mount holds a directory lease"))
                .addAllAwaitedLeases(transaction.conflicts())
                .build();
    }

    private static NameOutcome applyOperation(NamesTransaction transaction, NamesCommand command) {
        return outcome(transaction, operation(command.getOperation()).apply(transaction));
    }

    private static Operation operation(StampedNameOperation stamped) {
        NameOperation operation = stamped.getOperation();
        HomeChoice home = new HomeChoice(stamped.getHomeCluster(), stamped.getMirroredHomeCluster());
        return switch (operation.getOperationCase()) {
            case CREATE -> new Create(operation.getCreate(), operation.getCaller(), home);
            case CREATE_UNNAMED -> new CreateUnnamed(stamped, home);
            case LINK -> new Link(operation.getLink());
            case UNLINK -> new Unlink(operation.getUnlink());
            case REMOVE_DIRECTORY -> new RemoveDirectory(operation.getRemoveDirectory(), operation.getCaller());
            case RENAME -> new Rename(operation.getRename(), operation.getCaller());
            case SET_IDENTITY -> new SetIdentity(operation.getSetIdentity());
            case SET_XATTR -> new SetXattr(operation.getSetXattr());
            case REMOVE_XATTR -> new RemoveXattr(operation.getRemoveXattr());
            case TOUCH -> new TouchInodes(operation.getTouch());
            case RELEASE_ORPHANS -> new ReleaseOrphans(operation.getReleaseOrphans());
            case OPERATION_NOT_SET -> throw new FsException(Errno.ENOSYS, "unknown operation");
        };
    }

    private static NameOutcome outcome(NamesTransaction transaction, Operation.Result result) {
        NameOutcome.Builder outcome = NameOutcome.newBuilder().setCreated(result.created());
        Inode subject = result.inode();
        if (subject != null) {
            outcome.setInode(subject);
        }
        for (Inode changed : transaction.changed()) {
            if (subject == null || changed.getId() != subject.getId()) {
                outcome.addAlsoChanged(changed);
            }
        }
        return outcome.build();
    }
}
