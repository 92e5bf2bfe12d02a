package io.dbfs.names;

import static io.dbfs.names.CommandRoute.change;
import static io.dbfs.names.CommandRoute.direct;
import static io.dbfs.names.CommandRoute.reply;
import static io.dbfs.names.CommandRoute.replyOrRefusal;

import com.google.protobuf.MessageLite;
import io.dbfs.machine.Command;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.history.History;
import io.dbfs.machine.history.HistorySweep;
import io.dbfs.names.state.NameIndex;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.system.ClusterCommands;
import io.dbfs.names.system.EncryptionCommands;
import io.dbfs.names.system.ExpectedMounts;
import io.dbfs.names.system.FindingMutes;
import io.dbfs.names.system.MemberCommands;
import io.dbfs.names.system.SecurityCommands;
import io.dbfs.names.system.SessionCommands;
import io.dbfs.proto.CreateSnapshotReply;
import io.dbfs.proto.EndSessionOutcome;
import io.dbfs.proto.IndexNamesOutcome;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.NamesCommand.CommandCase;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.ReservedInodes;
import io.dbfs.proto.SecurityOutcome;
import io.dbfs.proto.SetQuotaReply;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.function.Function;

/**
 * The supernode's state machine. It passes each command to the namespace or to one part of the system state. Commands are
 * {@link NamesCommand} messages, which document their outcomes.
 */
public final class SupernodeMachine implements StateMachine {
    private final Map<CommandCase, CommandRoute> routes = new EnumMap<>(CommandCase.class);

    public SupernodeMachine() {
        for (CommandCase kind : EnumSet.complementOf(EnumSet.of(CommandCase.COMMAND_NOT_SET))) {
            routes.put(kind, newRoute(kind));
        }
    }

    private static CommandRoute newRoute(CommandCase kind) {
        return switch (kind) {
            // The namespace.
            case OPERATION -> new CommandRoute(NameOutcome.getDefaultInstance(), NamespaceCommands::execute);
            case LEASE ->
                new CommandRoute(
                        JournalReply.getDefaultInstance(),
                        (state, command) -> LeaseCommands.decide(state, command.getLease()));
            case SET_POLICY -> setting(command -> new SetPolicy(command.getSetPolicy()));
            case SET_STORAGE_CLASS -> setting(command -> new SetStorageClass(command.getSetStorageClass()));
            case DELETE_ORPHANS -> change(NamesCommand::getDeleteOrphans, NamespaceCommands::deleteOrphans);
            case RESERVE_INODES ->
                reply(
                        NamesCommand::getReserveInodes,
                        NamespaceCommands::reserveInodes,
                        ReservedInodes.getDefaultInstance());
            case SKIP_INODES ->
                direct((state, command) -> NamespaceCommands.skipInodes(
                        state, command.getSkipInodes().getLastInode()));
            case INDEX_NAMES ->
                reply(
                        NamesCommand::getIndexNames,
                        NamespaceCommands::indexNames,
                        IndexNamesOutcome.getDefaultInstance());
            case SNAPSHOT ->
                replyOrRefusal(
                        NamesCommand::getSnapshot,
                        (transaction, command) -> SnapshotCommands.apply(transaction.state(), command),
                        refusal -> CreateSnapshotReply.newBuilder()
                                .setRefusal(refusal)
                                .build());
            case SET_QUOTA ->
                replyOrRefusal(
                        NamesCommand::getSetQuota,
                        (transaction, command) -> QuotaCommands.set(transaction.state(), command),
                        refusal ->
                                SetQuotaReply.newBuilder().setRefusal(refusal).build());
            case TIMELINE -> direct((state, command) -> TimelineCommands.apply(state, command.getTimeline()));

            // The system state.
            case OPEN_SESSION ->
                reply(NamesCommand::getOpenSession, SessionCommands::open, OpenSessionReply.getDefaultInstance());
            case END_SESSION ->
                reply(NamesCommand::getEndSession, SessionCommands::end, EndSessionOutcome.getDefaultInstance());
            case EXPECT_MOUNT -> change(NamesCommand::getExpectMount, ExpectedMounts::change);
            case REGISTER_CLUSTER ->
                replyOrRefusal(
                        NamesCommand::getRegisterCluster,
                        ClusterCommands::register,
                        refusal ->
                                NodeReportReply.newBuilder().setRefusal(refusal).build());
            case CONFIRM_RELEASED -> change(NamesCommand::getConfirmReleased, ClusterCommands::confirmReleased);
            case PUT_PAIR -> change(NamesCommand::getPutPair, ClusterCommands::putPair);
            case CHANGE_SUPERNODES -> change(NamesCommand::getChangeSupernodes, MemberCommands::change);
            case ASSIGN_SYSTEM_ID -> change(NamesCommand::getAssignSystemId, MemberCommands::assignSystemId);
            case MUTE_FINDINGS -> change(NamesCommand::getMuteFindings, FindingMutes::mute);
            case CONTENT_BACKUP -> change(NamesCommand::getContentBackup, ContentBackupCommands::apply);
            case SECURITY ->
                replyOrRefusal(
                        NamesCommand::getSecurity,
                        (transaction, command) -> SecurityCommands.apply(transaction.state(), command),
                        refusal ->
                                SecurityOutcome.newBuilder().setRefusal(refusal).build());
            case ENCRYPTION ->
                change(
                        NamesCommand::getEncryption,
                        (transaction, command) -> EncryptionCommands.apply(transaction.state(), command));
            case COMMAND_NOT_SET -> throw new IllegalArgumentException("an empty command has no route");
        };
    }

    private static CommandRoute setting(Function<NamesCommand, Operation> setting) {
        return new CommandRoute(
                NameOutcome.getDefaultInstance(),
                (state, command) -> NamespaceCommands.configure(state, command, setting.apply(command)));
    }

    private CommandRoute route(NamesCommand command) {
        CommandRoute route = routes.get(command.getCommandCase());
        if (route == null) {
            throw new IllegalStateException("command of a newer version");
        }
        return route;
    }

    @Override
    public Command<?> decode(ByteBuffer encoded) {
        NamesCommand message = MessageCommand.parse(NamesCommand.parser(), encoded);
        return new MessageCommand<>(message, route(message).prototype());
    }

    @Override
    public <O> O decide(Transaction state, Command<O> command) {
        NamesCommand message = (NamesCommand) ((MessageCommand<?, ?>) command).message();
        MessageLite outcome = route(message).handler().apply(state, message);
        if (affectsSnapshots(message)) {
            NamesTables.HISTORY.preserve(state, History.References.NONE);
        }
        return command.typed(outcome);
    }

    /** Snapshots ignore skipped IDs and the timeline. They also ignore access times, so that reading a tree costs no space. */
    private static boolean affectsSnapshots(NamesCommand command) {
        return !command.hasSkipInodes()
                && !command.hasTimeline()
                && !command.getOperation().getOperation().hasTouch();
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
        NamespaceCommands.skipInodes(state, 0);
        SnapshotCommands.restored(state);
        TimelineCommands.restored(state);
    }
}
