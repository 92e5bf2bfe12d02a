package io.dbfs.client.codec;

import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.LockFence;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.InodeId;
import io.dbfs.proto.AppendOperation;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.SetContentsOperation;
import io.dbfs.proto.TouchOperation;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Converts changes of files' contents. */
public final class ContentsCodec {
    private ContentsCodec() {}

    static ContentsOutcome outcome(io.dbfs.proto.ContentsOutcome outcome) {
        return new ContentsOutcome(
                outcome.hasAttributes() ? InodeCodec.contents(outcome.getAttributes()) : null,
                outcome.getAppendedAt(),
                outcome.getClonedBytes(),
                outcome.getCloneComplete(),
                outcome.getTouchedList().stream().map(InodeCodec::contents).toList(),
                outcome.getAcceptsInitialize(),
                outcome.getAcceptsPacks(),
                outcome.getAppliedEarlier(),
                outcome.hasResized() ? Optional.of(outcome.getResized()) : Optional.empty());
    }

    /** Converts the operation without its id; {@code fence}: null when the file is not locked. */
    static ContentsOperation.Builder toProto(ContentsCommand command, @Nullable LockFence fence) {
        ContentsOperation.Builder operation = ContentsOperation.newBuilder();
        if (fence != null) {
            operation.setFence(io.dbfs.proto.LockFence.newBuilder()
                    .setHolder(fence.holder())
                    .setLease(fence.lease()));
        }
        if (command instanceof ContentsCommand.Commit commit) {
            operation.setCommit(commit(commit));
        } else if (command instanceof ContentsCommand.Initialize initialize) {
            operation
                    .getInitializeBuilder()
                    .addAllFiles(initialize.commits().stream()
                            .map(file -> commit(file).build())
                            .toList());
            initialize.pack().map(ExtentCodec::toProto).ifPresent(operation.getInitializeBuilder()::setPack);
        } else if (command instanceof ContentsCommand.Append append) {
            operation.setAppend(append(append));
        } else if (command instanceof ContentsCommand.SetAttributes set) {
            operation.setSetContents(set(set));
        } else if (command instanceof ContentsCommand.Clone clone) {
            operation.setClone(clone(clone));
        } else if (command instanceof ContentsCommand.Touch touch) {
            operation.setTouch(touch(touch));
        }
        return operation;
    }

    /** The inverse of {@link #commit(ContentsCommand.Commit)}, for a commit of inline bytes with both times set. */
    public static ContentsCommand.Commit inlineCommit(CommitOperation commit) {
        return new ContentsCommand.Commit(
                new InodeId(commit.getInode()),
                new ContentsCommand.NewData(
                        List.of(),
                        ExtentCodec.extents(commit.getExtentsList(), List.of(), List.of()),
                        commit.getTimeNanos(),
                        ContentsCommand.Durability.NONE),
                commit.getMinSize(),
                OptionalLong.of(commit.getSetAtimeNanos()),
                OptionalLong.of(commit.getSetMtimeNanos()));
    }

    public static CommitOperation.Builder commit(ContentsCommand.Commit commit) {
        ContentsCommand.NewData data = commit.data();
        CommitOperation.Builder operation = CommitOperation.newBuilder()
                .setInode(commit.inode().value())
                .setNewChunksDurable(data.durability().newChunks())
                .setDurableVersion(data.durability().version())
                .setMinSize(commit.minSizeBytes())
                .setTimeNanos(data.writtenNanos());
        data.newChunks().forEach(chunk -> operation.addNewChunks(ExtentCodec.toProto(chunk)));
        data.extents().forEach(extent -> operation.addExtents(ExtentCodec.toProto(extent)));
        commit.atimeNanos().ifPresent(operation::setSetAtimeNanos);
        commit.mtimeNanos().ifPresent(operation::setSetMtimeNanos);
        return operation;
    }

    private static AppendOperation.Builder append(ContentsCommand.Append append) {
        ContentsCommand.NewData data = append.data();
        AppendOperation.Builder operation = AppendOperation.newBuilder()
                .setInode(append.inode().value())
                .setNewChunksDurable(data.durability().newChunks())
                .setDurableVersion(data.durability().version())
                .setTimeNanos(data.writtenNanos());
        data.newChunks().forEach(chunk -> operation.addNewChunks(ExtentCodec.toProto(chunk)));
        data.extents().forEach(extent -> operation.addExtents(ExtentCodec.toProto(extent)));
        return operation;
    }

    private static SetContentsOperation.Builder set(ContentsCommand.SetAttributes set) {
        SetContentsOperation.Builder operation = SetContentsOperation.newBuilder()
                .setInode(set.initial().inode().value())
                .setTimeNanos(set.nowNanos())
                .setInitialAtimeNanos(set.initial().atimeNanos())
                .setInitialMtimeNanos(set.initial().mtimeNanos());
        set.sizeBytes().ifPresent(operation::setSize);
        set.flags().ifPresent(flags -> operation.setFlags(flags.bits()));
        TimeChange atime = set.atime();
        switch (atime.kind()) {
            case KEEP -> {}
            case NOW -> operation.setAtimeNow(true);
            case SET -> operation.setAtimeNanos(atime.nanos());
        }
        TimeChange mtime = set.mtime();
        switch (mtime.kind()) {
            case KEEP -> {}
            case NOW -> operation.setMtimeNow(true);
            case SET -> operation.setMtimeNanos(mtime.nanos());
        }
        return operation;
    }

    private static CloneOperation.Builder clone(ContentsCommand.Clone clone) {
        return CloneOperation.newBuilder()
                .setSource(clone.source().value())
                .setSourceEpoch(clone.sourceEpoch())
                .setSourceOffset(clone.sourceOffset())
                .setTarget(clone.target().value())
                .setTargetOffset(clone.targetOffset())
                .setLength(clone.length())
                .setTimeNanos(clone.nowNanos());
    }

    private static TouchOperation.Builder touch(ContentsCommand.Touch touch) {
        TouchOperation.Builder operation = TouchOperation.newBuilder();
        touch.accesses()
                .forEach(access -> operation.addAccesses(TouchOperation.Access.newBuilder()
                        .setInode(access.inode().value())
                        .setAtimeNanos(access.atimeNanos())));
        return operation;
    }
}
