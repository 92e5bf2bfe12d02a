package io.dbfs.names;

import com.google.protobuf.MessageLite;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.refusal.Refusals;
import io.dbfs.machine.Command;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.LogPositions;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.history.History;
import io.dbfs.machine.history.HistorySweep;
import io.dbfs.names.operation.Create;
import io.dbfs.names.operation.CreateUnnamed;
import io.dbfs.names.operation.HomeChoice;
import io.dbfs.names.operation.Link;
import io.dbfs.names.operation.Operation;
import io.dbfs.names.operation.ReleaseOrphans;
import io.dbfs.names.operation.RemoveDirectory;
import io.dbfs.names.operation.RemoveXattr;
import io.dbfs.names.operation.Rename;
import io.dbfs.names.operation.SetIdentity;
import io.dbfs.names.operation.SetPolicy;
import io.dbfs.names.operation.SetStorageClass;
import io.dbfs.names.operation.SetXattr;
import io.dbfs.names.operation.TouchInodes;
import io.dbfs.names.operation.Unlink;
import io.dbfs.names.security.EncryptionCommands;
import io.dbfs.names.security.SecurityCommands;
import io.dbfs.names.snapshot.SnapshotCommands;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.names.state.NameIndex;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.Orphans;
import io.dbfs.proto.CreateSnapshotReply;
import io.dbfs.proto.EndSessionOutcome;
import io.dbfs.proto.IndexNamesOutcome;
import io.dbfs.proto.Inode;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.ReservedInodes;
import io.dbfs.proto.SecurityOutcome;
import io.dbfs.proto.SetQuotaReply;
import io.dbfs.proto.StampedNameOperation;
import java.nio.ByteBuffer;

/** The state machine of the namespace. Commands are {@link NamesCommand} messages, which document their outcomes. */
public final class NamesMachine implements StateMachine {
    @Override
    public Command<?> decode(ByteBuffer encoded) {
        NamesCommand message = MessageCommand.parse(NamesCommand.parser(), encoded);
        return new MessageCommand<>(message, outcomeOf(message));
    }

    /** A message of the type of the command's outcome. */
    private static MessageLite outcomeOf(NamesCommand command) {
        return switch (command.getCommandCase()) {
            case OPERATION,
                    DELETE_ORPHANS,
                    CONFIRM_RELEASED,
                    CHANGE_SUPERNODES,
                    PUT_PAIR,
                    MUTE_FINDINGS,
                    EXPECT_MOUNT,
                    ENCRYPTION,
                    ASSIGN_SYSTEM_ID,
                    TIMELINE,
                    SKIP_INODES,
                    SET_STORAGE_CLASS,
                    SET_POLICY -> NameOutcome.getDefaultInstance();
            case OPEN_SESSION -> OpenSessionReply.getDefaultInstance();
            case END_SESSION -> EndSessionOutcome.getDefaultInstance();
            case REGISTER_CLUSTER -> NodeReportReply.getDefaultInstance();
            case RESERVE_INODES -> ReservedInodes.getDefaultInstance();
            case INDEX_NAMES -> IndexNamesOutcome.getDefaultInstance();
            case SECURITY -> SecurityOutcome.getDefaultInstance();
            case LEASE -> JournalReply.getDefaultInstance();
            case SNAPSHOT -> CreateSnapshotReply.getDefaultInstance();
            case SET_QUOTA -> SetQuotaReply.getDefaultInstance();
            case COMMAND_NOT_SET -> throw new IllegalStateException("command of a newer version");
        };
    }

    @Override
    public <O> O decide(Transaction state, Command<O> command) {
        NamesCommand message = (NamesCommand) ((MessageCommand<?, ?>) command).message();
        if (message.hasSkipInodes()) {
            return command.typed(skipInodes(state, message.getSkipInodes().getLastInode()));
        }
        if (message.hasTimeline()) {
            TimelineCommands.apply(state, message.getTimeline());
            return command.typed(NameOutcome.getDefaultInstance());
        }
        MessageLite outcome = message.hasLease()
                ? LeaseCommands.decide(state, message.getLease())
                : decideFor(LeaseTable.NOBODY, state, message);
        // Snapshots do not keep access times, so that reading a tree costs no space.
        if (!message.getOperation().getOperation().hasTouch()) {
            NamesTables.HISTORY.preserve(state, History.References.NONE);
        }
        return command.typed(
                message.getOperation().getOperation().getWithLogPosition()
                                && state.at().level() >= FeatureLevel.LOCAL_DECISIONS
                        ? ((NameOutcome) outcome)
                                .toBuilder()
                                        .setLogPosition(LogPositions.of(state.at()))
                                        .build()
                        : outcome);
    }

    @Override
    public void sweepHistory(Transaction state) {
        HistorySweep.run(state, History.References.NONE);
    }

    @Override
    public boolean isFinal(Object outcome) {
        return !(outcome instanceof NameOutcome named) || named.getAwaitedLeasesCount() == 0;
    }

    @Override
    public void upgrade(Transaction state, int previousLevel) {
        if (previousLevel < FeatureLevel.LOCAL_DECISIONS) {
            NameIndex.begin(state);
            NamesTransaction.createTransfers(state);
        }
    }

    @Override
    public void restored(Transaction state) {
        skipInodes(state, 0);
        SnapshotCommands.restored(state);
        TimelineCommands.restored(state);
    }

    /** Ends all journals, which hold reserved ids, and continues far beyond the ids that are known to be reserved. */
    private static MessageLite skipInodes(Transaction state, long lastKnown) {
        LeaseCommands.endAll(state);
        NamesTransaction transaction = new NamesTransaction(state, 0);
        transaction.reserveInodes(
                Math.max(0, lastKnown - transaction.namespace().getLastInode()) + RESTORE_GAP);
        transaction.flush();
        return NameOutcome.getDefaultInstance();
    }

    /** @param journal whose operation this is, or {@link LeaseTable#NOBODY} */
    static MessageLite decideFor(long journal, Transaction state, NamesCommand command) {
        NamesTransaction transaction =
                new NamesTransaction(state, command.getOperation().getNewInode(), journal);
        MessageLite outcome = attempt(transaction, command);
        if (transaction.conflicts().isEmpty()
                || !(command.hasOperation() || command.hasSetPolicy() || command.hasSetStorageClass())) {
            return outcome;
        }
        // Also after a failure, which may be due to names that the holder has changed.
        state.discard();
        return NameOutcome.newBuilder()
                .setRefusal(Refusals.of(Errno.EAGAIN, "a mount holds a directory lease"))
                .addAllAwaitedLeases(transaction.conflicts())
                .build();
    }

    private static MessageLite attempt(NamesTransaction transaction, NamesCommand command) {
        try {
            if (!command.hasOperation() || !transaction.decidesLocally()) {
                transaction.createRoot(command.getRootOwner());
            }
            MessageLite outcome = apply(transaction, command);
            transaction.flush();
            return outcome;
        } catch (FsException refused) {
            transaction.state().discard();
            return refusal(command, Refusals.of(refused));
        }
    }

    private static MessageLite apply(NamesTransaction transaction, NamesCommand command) {
        switch (command.getCommandCase()) {
            case OPERATION -> {
                return outcome(transaction, operation(command.getOperation()).apply(transaction));
            }
            case OPEN_SESSION -> {
                return SessionCommands.open(transaction, command.getOpenSession());
            }
            case END_SESSION -> {
                return SessionCommands.end(transaction, command.getEndSession());
            }
            case REGISTER_CLUSTER -> {
                return ClusterCommands.register(transaction, command.getRegisterCluster());
            }
            case RESERVE_INODES -> {
                long first =
                        transaction.reserveInodes(command.getReserveInodes().getCount());
                return ReservedInodes.newBuilder().setFirst(first).build();
            }
            case INDEX_NAMES -> {
                boolean complete =
                        NameIndex.extend(transaction, command.getIndexNames().getNames());
                return IndexNamesOutcome.newBuilder().setComplete(complete).build();
            }
            case SECURITY -> {
                return SecurityCommands.apply(transaction.state(), command.getSecurity());
            }
            case SNAPSHOT -> {
                return SnapshotCommands.apply(transaction.state(), command.getSnapshot());
            }
            case SET_QUOTA -> {
                return QuotaCommands.set(transaction.state(), command.getSetQuota());
            }
            case CONFIRM_RELEASED -> ClusterCommands.confirmReleased(transaction, command.getConfirmReleased());
            case CHANGE_SUPERNODES -> SupernodeCommands.change(transaction, command.getChangeSupernodes());
            case PUT_PAIR -> ClusterCommands.putPair(transaction, command.getPutPair());
            case MUTE_FINDINGS -> FindingMutes.mute(transaction, command.getMuteFindings());
            case EXPECT_MOUNT -> ExpectedMounts.change(transaction, command.getExpectMount());
            case ENCRYPTION -> EncryptionCommands.apply(transaction.state(), command.getEncryption());
            case SET_STORAGE_CLASS -> new SetStorageClass(command.getSetStorageClass()).apply(transaction);
            case SET_POLICY -> new SetPolicy(command.getSetPolicy()).apply(transaction);
            case DELETE_ORPHANS ->
                command.getDeleteOrphans()
                        .getInodesList()
                        .forEach(inode -> Orphans.delete(transaction, new InodeId(inode)));
            case ASSIGN_SYSTEM_ID -> {
                if (transaction.namespace().getSystemId().isEmpty()
                        && transaction.state().at().level() >= FeatureLevel.RELEASE_0_3) {
                    transaction
                            .namespace()
                            .setSystemId(command.getAssignSystemId().getSystemId());
                }
            }
            case LEASE, SKIP_INODES, TIMELINE ->
                throw new IllegalArgumentException("this command has transactions of its own");
            case COMMAND_NOT_SET -> throw new IllegalStateException("command of a newer version");
        }
        return NameOutcome.getDefaultInstance();
    }

    private static MessageLite refusal(NamesCommand command, Refusal refusal) {
        return switch (command.getCommandCase()) {
            case REGISTER_CLUSTER ->
                NodeReportReply.newBuilder().setRefusal(refusal).build();
            case SECURITY -> SecurityOutcome.newBuilder().setRefusal(refusal).build();
            case SNAPSHOT ->
                CreateSnapshotReply.newBuilder().setRefusal(refusal).build();
            case SET_QUOTA -> SetQuotaReply.newBuilder().setRefusal(refusal).build();
            default -> NameOutcome.newBuilder().setRefusal(refusal).build();
        };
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
