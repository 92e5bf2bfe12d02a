package io.dbfs.supernode.snapshot;

import com.google.protobuf.MessageLite;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.SnapshotRetention;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.SnapshotComparison;
import io.dbfs.proto.CompareSnapshotsReply;
import io.dbfs.proto.CompareSnapshotsRequest;
import io.dbfs.proto.CreateSnapshotReply;
import io.dbfs.proto.CreateSnapshotRequest;
import io.dbfs.proto.DeleteSnapshotsReply;
import io.dbfs.proto.DeleteSnapshotsRequest;
import io.dbfs.proto.KeepTemporarySnapshotRequest;
import io.dbfs.proto.ListSnapshotsReply;
import io.dbfs.proto.ListSnapshotsRequest;
import io.dbfs.proto.SetSnapshotScheduleReply;
import io.dbfs.proto.SetSnapshotScheduleRequest;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotCommand;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.proto.SnapshotsGrpc;
import io.dbfs.supernode.export.ExportScope;
import io.dbfs.supernode.group.SupernodeState;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Serves requests on snapshots over gRPC. No method blocks. */
public final class SnapshotsService extends SnapshotsGrpc.SnapshotsImplBase {
    private static final long TEMPORARY_SECONDS_MAX = Duration.ofHours(1).toSeconds();
    private static final long BACKUP_SECONDS_MAX = Duration.ofDays(3660).toSeconds();

    /** Mounts may take temporary snapshots, and must not use up the limit of all snapshots. */
    private static final int TEMPORARY_MAX = 200;

    private final SupernodeState state;
    private final SnapshotCoordinator coordinator;

    public SnapshotsService(SupernodeState state, SnapshotCoordinator coordinator) {
        this.state = state;
        this.coordinator = coordinator;
    }

    @Override
    public void createSnapshot(CreateSnapshotRequest request, StreamObserver<CreateSnapshotReply> client) {
        change("create snapshot", CreateSnapshotReply.getDefaultInstance(), client, () -> {
            if (!request.getName().isEmpty()) {
                SnapshotNames.requireValid(request.getName());
            }
            long keepSeconds = request.getBackupKeepSeconds();
            requireAtMost(keepSeconds, BACKUP_SECONDS_MAX);
            return coordinator.take(
                    Snapshot.newBuilder()
                            .setName(request.getName())
                            .setKind(keepSeconds == 0 ? SnapshotKind.SNAPSHOT_MANUAL : SnapshotKind.SNAPSHOT_BACKUP)
                            .setRequestId(request.getRequestId())
                            .build(),
                    keepSeconds);
        });
    }

    @Override
    public void keepTemporarySnapshot(
            KeepTemporarySnapshotRequest request, StreamObserver<CreateSnapshotReply> client) {
        change("keep temporary snapshot", CreateSnapshotReply.getDefaultInstance(), client, () -> {
            requireAtMost(Integer.toUnsignedLong(request.getKeepSeconds()), TEMPORARY_SECONDS_MAX);
            List<Long> temporary = state.readHere(names -> names.snapshots().visible()).stream()
                    .filter(snapshot -> snapshot.getKind() == SnapshotKind.SNAPSHOT_TEMPORARY)
                    .map(Snapshot::getEpoch)
                    .toList();
            return request.getEpoch() == 0
                    ? takeTemporary(request, temporary.size())
                    : keepTemporary(request, temporary);
        });
    }

    private CompletableFuture<CreateSnapshotReply> takeTemporary(KeepTemporarySnapshotRequest request, int existing) {
        if (request.getKeepSeconds() == 0) {
            throw new FsException(Errno.EINVAL, "a temporary snapshot needs a lifetime");
        }
        if (existing >= TEMPORARY_MAX) {
            throw new FsException(Errno.EBUSY, "there are " + existing + " temporary snapshots; try again later");
        }
        return coordinator.take(
                Snapshot.newBuilder()
                        .setKind(SnapshotKind.SNAPSHOT_TEMPORARY)
                        .setRequestId(request.getRequestId())
                        .build(),
                request.getKeepSeconds());
    }

    private CompletableFuture<CreateSnapshotReply> keepTemporary(
            KeepTemporarySnapshotRequest request, List<Long> temporary) {
        if (!temporary.contains(request.getEpoch())) {
            throw new FsException(Errno.ESTALE, "the temporary snapshot no longer exists");
        }
        SnapshotCommand.Builder command = SnapshotCommand.newBuilder();
        if (request.getKeepSeconds() == 0) {
            command.getDeleteBuilder().addEpochs(request.getEpoch());
        } else {
            command.getUpdateBuilder().setEpoch(request.getEpoch()).setKeepSeconds(request.getKeepSeconds());
        }
        return state.changeSnapshots(command)
                .thenApply(snapshot ->
                        CreateSnapshotReply.newBuilder().setSnapshot(snapshot).build());
    }

    private static void requireAtMost(long keepSeconds, long secondsMax) {
        if (Long.compareUnsigned(keepSeconds, secondsMax) > 0) {
            throw new FsException(
                    Errno.EINVAL,
                    "this snapshot can be kept for at most " + Quantities.text(Duration.ofSeconds(secondsMax)));
        }
    }

    @Override
    public void deleteSnapshots(DeleteSnapshotsRequest request, StreamObserver<DeleteSnapshotsReply> client) {
        change("delete snapshots", DeleteSnapshotsReply.getDefaultInstance(), client, () -> {
            Set<Long> wanted = Set.copyOf(request.getEpochsList());
            List<Long> existing = state.readHere(names -> names.snapshots().visible()).stream()
                    .map(Snapshot::getEpoch)
                    .filter(wanted::contains)
                    .toList();
            return state.changeSnapshots(SnapshotCommand.newBuilder()
                            .setDelete(SnapshotCommand.Delete.newBuilder().addAllEpochs(existing)))
                    .thenApply(nothing -> DeleteSnapshotsReply.getDefaultInstance());
        });
    }

    @Override
    public void setSnapshotSchedule(
            SetSnapshotScheduleRequest request, StreamObserver<SetSnapshotScheduleReply> client) {
        change("set snapshot schedule", SetSnapshotScheduleReply.getDefaultInstance(), client, () -> {
            new SnapshotRetention(request.getRulesList()).requireValid();
            return state.changeSnapshots(SnapshotCommand.newBuilder().setSchedule(request))
                    .thenApply(nothing -> SetSnapshotScheduleReply.getDefaultInstance());
        });
    }

    @Override
    public void listSnapshots(ListSnapshotsRequest request, StreamObserver<ListSnapshotsReply> client) {
        Optional<ExportScope.Holder> limited = ExportScope.holder();
        state.replies()
                .send(
                        "list snapshots",
                        state.read(names -> SnapshotListing.of(names, request, limited).toBuilder()
                                .setSmallInodeNumbers(state.featureLevel() >= FeatureLevel.RELEASE_0_4)
                                .build()),
                        ListSnapshotsReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void compareSnapshots(CompareSnapshotsRequest request, StreamObserver<CompareSnapshotsReply> client) {
        boolean beginsLive = request.getToEpoch() == 0
                && request.getAfter().isEmpty()
                && request.getWrittenFilesCount() == 0
                && !request.hasRemaining();
        CompletableFuture<Void> flushed = beginsLive ? state.awaitJournals() : CompletableFuture.completedFuture(null);
        state.replies()
                .send(
                        "compare snapshots",
                        flushed.thenCompose(done -> state.read(names -> SnapshotComparison.page(names, request))),
                        CompareSnapshotsReply.getDefaultInstance(),
                        client);
    }

    /** Makes a change on the leader, if the feature level allows snapshots. */
    private <A extends MessageLite> void change(
            String operation, A prototype, StreamObserver<A> client, Supplier<CompletableFuture<A>> change) {
        CompletableFuture<A> reply = state.read(names -> state.featureLevel()).thenCompose(level -> {
            if (level < FeatureLevel.RELEASE_0_3) {
                throw new FsException(Errno.EOPNOTSUPP, "snapshots require a finalized upgrade: dbfs upgrade finalize");
            }
            return change.get();
        });
        state.replies().send(operation, reply, prototype, client);
    }
}
