package io.dbfs.cluster.contents;

import com.google.protobuf.MessageLite;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.LockTables;
import io.dbfs.cluster.contents.state.Reclassification;
import io.dbfs.cluster.contents.state.SpaceIndex;
import io.dbfs.cluster.contents.state.StripeCommands;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.common.StorageClasses;
import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.Command;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.LogPositions;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.InternalOutcome;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.Refusal;
import java.nio.ByteBuffer;

/**
 * The state machine of a cluster's contents. Commands are {@link ContentsCommand} messages. The outcome of a client's operation
 * is a {@link ContentsOutcome}, that of a lock request a {@link LockReply}, and that of any other command an
 * {@link InternalOutcome}.
 */
public final class ContentsMachine implements StateMachine {
    @Override
    public Command<?> decode(ByteBuffer encoded) {
        ContentsCommand message = MessageCommand.parse(ContentsCommand.parser(), encoded);
        if (message.hasLock()) {
            return new MessageCommand<>(message, LockReply.getDefaultInstance());
        }
        return message.hasOperation()
                ? new MessageCommand<>(message, ContentsOutcome.getDefaultInstance())
                : new MessageCommand<>(message, InternalOutcome.getDefaultInstance());
    }

    @Override
    public <O> O decide(Transaction changes, Command<O> command) {
        MessageCommand<?, ?> typed = (MessageCommand<?, ?>) command;
        ContentsCommand message = (ContentsCommand) typed.message();
        MessageLite outcome = decide(changes, message);
        return command.typed(
                changes.at().level() >= FeatureLevel.LOCAL_DECISIONS
                        ? withPosition(message, outcome, changes.at())
                        : outcome);
    }

    private static MessageLite withPosition(ContentsCommand command, MessageLite outcome, ApplyContext at) {
        if (command.getOperation().getWithLogPosition()) {
            return ((ContentsOutcome) outcome)
                    .toBuilder().setLogPosition(LogPositions.of(at)).build();
        }
        return command.getLock().getWithLogPosition()
                ? ((LockReply) outcome)
                        .toBuilder().setLogPosition(LogPositions.of(at)).build()
                : outcome;
    }

    @Override
    public void upgrade(Transaction changes, int previousLevel) {
        ContentsState state = new ContentsState(changes);
        SpaceIndex.skipIfEmpty(state);
        state.flush();
    }

    @Override
    public void sweepHistory(Transaction changes) {
        ContentsState state = new ContentsState(changes);
        state.sweepHistory();
        state.flush();
    }

    @Override
    public void restored(Transaction changes) {
        ContentsState state = new ContentsState(changes);
        ClusterRecordCommands.restored(state);
        ChunkTimelineCommands.restored(state);
        MirrorCommands.restored(state);
        if (changes.at().level() >= FeatureLevel.RELEASE_0_4) {
            // A mount that could renew its lease would keep using delegations that the backup does not have.
            LockTables.clear(changes);
            ReplicaCommands.restored(state);
        }
        state.flush();
    }

    private static MessageLite decide(Transaction changes, ContentsCommand command) {
        ContentsState state = new ContentsState(changes);
        try {
            MessageLite outcome = apply(state, command, changes.at());
            // Snapshots do not keep access times, so that reading a tree costs no space.
            if (!command.getOperation().hasTouch()) {
                state.preserve();
            }
            state.flush();
            return outcome;
        } catch (FsException refused) {
            changes.discard();
            return refusal(command, Refusals.of(refused));
        }
    }

    private static MessageLite apply(ContentsState state, ContentsCommand command, ApplyContext at) {
        switch (command.getCommandCase()) {
            case OPERATION -> {
                return apply(state, command.getOperation());
            }
            case LOCK -> {
                return LockCommands.apply(state, command.getLock(), at.number());
            }
            case RESERVE_CHUNK_IDS -> {
                return ClusterRecordCommands.reserve(state, command.getReserveChunkIds());
            }
            case JOIN_NODE -> {
                return NodeCommands.join(state, command.getJoinNode());
            }
            case FORM_CLUSTER -> ClusterRecordCommands.form(state, command.getFormCluster());
            case TIMELINE -> ChunkTimelineCommands.apply(state, command.getTimeline());
            case SET_SPREAD -> ClusterRecordCommands.setSpread(state, command.getSetSpread());
            case VOID_CHUNKS -> ClusterRecordCommands.voidBelow(state, command.getVoidChunks(), at.elapsedNanos());
            case SET_NODE_STATE -> NodeCommands.setState(state, command.getSetNodeState());
            case SET_MAINTENANCE -> NodeCommands.setMaintenance(state, command.getSetMaintenance());
            case SET_ZONE -> NodeCommands.setZone(state, command.getSetZone());
            case SET_DISK -> NodeCommands.setDisk(state, command.getSetDisk());
            case RETIRE_REPLICA -> NodeCommands.retire(state, command.getRetireReplica());
            case REMOVE_NODE -> NodeCommands.remove(state, command.getRemoveNode());
            case REFRESH_CHUNKS -> ReplicaCommands.refresh(state, command.getRefreshChunks());
            case CHANGE_REPLICAS -> ReplicaCommands.change(state, command.getChangeReplicas());
            case CONFIRM_DROPPED -> ReplicaCommands.confirmDropped(state, command.getConfirmDropped());
            case RELEASE_EXTENTS -> Drop.apply(state, command.getReleaseExtents());
            case REWRITE_EXTENTS -> RewriteFile.apply(state, command.getRewriteExtents());
            case COMMIT_PACK -> RewriteFile.apply(state, command.getCommitPack());
            case INDEX_SPACE -> SpaceIndex.advance(state);
            case SET_REPLICAS -> Reclassification.setReplicas(state, command.getSetReplicas());
            case SET_FILE_CLASSES -> Reclassification.setClasses(state, command.getSetFileClasses());
            case SET_DISK_POLICY ->
                state.cluster()
                        .setDisks(
                                StorageClasses.of(0, command.getSetDiskPolicy()).getDisks());
            case SET_ERASURE_POLICY -> StripeCommands.setPolicy(state, command.getSetErasurePolicy());
            case ADD_SHARDS -> StripeCommands.add(state, command.getAddShards());
            case KEEP_LAYOUTS -> StripeCommands.keep(state, command.getKeepLayouts());
            case RECLASSIFY -> Reclassification.advance(state, command.getReclassify());
            case ABANDON_CHUNKS -> Abandon.apply(state, command.getAbandonChunks());
            case FORGET_ABANDONED -> Abandon.forget(state);
            case SET_DUTY -> MirrorCommands.setDuty(state, command.getSetDuty());
            case MIRROR_CONTENTS -> MirrorFile.apply(state, command.getMirrorContents());
            case SET_MIRROR_POSITION -> MirrorCommands.setPosition(state, command.getSetMirrorPosition());
            case RETAIN_CONTENTS -> Retain.apply(state, command.getRetainContents());
            case DISCARD_RETAINED -> Retain.discard(state, command.getDiscardRetained());
            case COMMAND_NOT_SET -> throw new IllegalStateException("command of a newer version");
        }
        return InternalOutcome.getDefaultInstance();
    }

    private static ContentsOutcome apply(ContentsState state, ContentsOperation operation) {
        Fence.check(state, operation);
        state.setWriterClass(operation.getStorageClass());
        return switch (operation.getOperationCase()) {
            case COMMIT -> ExtentCommit.apply(state, operation.getCommit());
            case INITIALIZE -> ExtentCommit.apply(state, operation.getInitialize());
            case APPEND -> Append.apply(state, operation.getAppend(), operation.getOp());
            case SET_CONTENTS -> SetContents.apply(state, operation.getSetContents());
            case DROP -> Drop.apply(state, operation.getDrop());
            case TOUCH -> Touch.apply(state, operation.getTouch());
            case CLONE -> Clone.apply(state, operation.getClone());
            case OPERATION_NOT_SET -> throw new IllegalStateException("operation of a newer version");
        };
    }

    private static MessageLite refusal(ContentsCommand command, Refusal refusal) {
        if (command.hasLock()) {
            return LockReply.newBuilder().setRefusal(refusal).build();
        }
        return command.hasOperation()
                ? ContentsOutcome.newBuilder().setRefusal(refusal).build()
                : InternalOutcome.newBuilder().setRefusal(refusal).build();
    }
}
