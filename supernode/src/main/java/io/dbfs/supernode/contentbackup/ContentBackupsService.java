package io.dbfs.supernode.contentbackup;

import com.google.protobuf.ByteString;
import io.dbfs.common.BackupTargets;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.SecretBox;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.MessageCommand;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.BackupTargetName;
import io.dbfs.proto.BackupTargetRecord;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.BeginBackupRunRequest;
import io.dbfs.proto.ContentBackupCommand;
import io.dbfs.proto.ContentBackupReply;
import io.dbfs.proto.ContentBackupsGrpc;
import io.dbfs.proto.GetBackupSecretsReply;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.PutBackupTargetRequest;
import io.dbfs.proto.RenewBackupRunRequest;
import io.dbfs.proto.ReportBackupRunRequest;
import io.dbfs.proto.RepositorySecrets;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotCommand;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.supernode.group.SupernodeState;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the targets and runs of content backups over gRPC, and ends the runs of unresponsive hosts. No method blocks. */
public final class ContentBackupsService extends ContentBackupsGrpc.ContentBackupsImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(ContentBackupsService.class);

    private final SupernodeState state;
    private final Supplier<byte[]> groupKey;
    private final TimeSource time;
    private final RunLeases leases;

    public ContentBackupsService(SupernodeState state, Supplier<byte[]> groupKey, TimeSource time) {
        this.state = state;
        this.groupKey = groupKey;
        this.time = time;
        this.leases = new RunLeases(time.monotonic());
    }

    @Override
    public void putBackupTarget(PutBackupTargetRequest request, StreamObserver<ContentBackupReply> client) {
        reply(
                "set a backup target",
                client,
                state.read(names -> record(names, request))
                        .thenCompose(record -> change(
                                request.getReplace()
                                        ? ContentBackupCommand.newBuilder().setReplace(record)
                                        : ContentBackupCommand.newBuilder().setAdd(record))));
    }

    private BackupTargetRecord record(NamesReader names, PutBackupTargetRequest request) {
        BackupTarget target = request.getTarget();
        if (!PeerIdentity.isName(target.getName())) {
            throw new FsException(Errno.EINVAL, "invalid name (expected: 1 to 63 letters, digits, '.', '_' and '-')");
        }
        BackupTargets.requireSize(target, request.getSecrets());
        boolean hasGroupKey = names.security().authorities().isPresent();
        return BackupTargetRecord.newBuilder()
                .setStatus(BackupTargetStatus.newBuilder().setTarget(target))
                .setSecrets(
                        hasGroupKey
                                ? new SecretBox(groupKey.get())
                                        .seal(request.getSecrets().toByteArray(), purpose(target.getName()))
                                : request.getSecrets().toByteString())
                .setSealed(hasGroupKey)
                .setRequestId(request.getRequestId())
                .build();
    }

    private static ByteString purpose(String name) {
        return ByteString.copyFromUtf8("backup target " + name);
    }

    @Override
    public void getBackupSecrets(BackupTargetName request, StreamObserver<GetBackupSecretsReply> client) {
        state.replies()
                .send(
                        "read the secrets of a backup target",
                        seal(request.getName())
                                .thenCompose(done -> state.read(names -> GetBackupSecretsReply.newBuilder()
                                        .setSecrets(secrets(names, request.getName()))
                                        .build())),
                        GetBackupSecretsReply.getDefaultInstance(),
                        client);
    }

    /** Encrypts the secrets of a target that was added before the system had TLS. */
    private CompletableFuture<Void> seal(String name) {
        return state.read(names -> names.backupTarget(name)
                        .filter(stored -> !stored.getSealed()
                                && names.security().authorities().isPresent())
                        .map(stored -> record(
                                names,
                                PutBackupTargetRequest.newBuilder()
                                        .setTarget(stored.getStatus().getTarget())
                                        .setSecrets(secrets(names, name))
                                        .build())))
                .thenCompose(changed -> changed.isPresent()
                        ? change(ContentBackupCommand.newBuilder().setReplace(changed.get()))
                        : CompletableFuture.completedFuture(null));
    }

    private RepositorySecrets secrets(NamesReader names, String name) {
        BackupTargetRecord record = names.backupTarget(name).orElseThrow(() -> BackupTargets.unknown(name));
        Optional<byte[]> opened = record.getSealed()
                ? new SecretBox(groupKey.get()).open(record.getSecrets(), purpose(name))
                : Optional.of(record.getSecrets().toByteArray());
        return MessageCommand.parse(
                RepositorySecrets.parser(),
                ByteBuffer.wrap(
                        opened.orElseThrow(
                                () -> new FsException(
                                        Errno.ENOENT,
                                        "the password of backup target " + name
                                                + " was encrypted with a group key that is lost; remove the target and add it again"))));
    }

    @Override
    public void removeBackupTarget(BackupTargetName request, StreamObserver<ContentBackupReply> client) {
        reply(
                "remove a backup target",
                client,
                change(ContentBackupCommand.newBuilder().setRemove(request.getName())));
    }

    @Override
    public void beginBackupRun(BeginBackupRunRequest request, StreamObserver<ContentBackupReply> client) {
        reply(
                "begin a content backup",
                client,
                change(ContentBackupCommand.newBuilder().setBegin(request)));
    }

    @Override
    public void renewBackupRun(RenewBackupRunRequest request, StreamObserver<ContentBackupReply> client) {
        reply(
                "renew a content backup",
                client,
                state.read(names -> names.backupTarget(request.getName())).thenAccept(record -> {
                    BackupTargetStatus status = record.orElseThrow(
                                    () -> new FsException(Errno.ESTALE, "the backup target was removed"))
                            .getStatus();
                    if (status.getRunning().getId() != request.getRunId()
                            || !leases.renew(state.term(), request.getRunId())) {
                        throw new FsException(Errno.ESTALE, "the lease of this run has expired; run the backup again");
                    }
                }));
    }

    @Override
    public void reportBackupRun(ReportBackupRunRequest request, StreamObserver<ContentBackupReply> client) {
        reply(
                "record a content backup",
                client,
                change(ContentBackupCommand.newBuilder().setReport(request)));
    }

    /** To be called once a second. */
    public void tick() {
        if (!state.leads()) {
            return;
        }
        List<BackupTargetStatus> active = state.readHere(NamesReader::backupTargets).stream()
                .filter(BackupTargetStatus::hasRunning)
                .toList();
        leases.retain(active.stream().map(status -> status.getRunning().getId()).toList());
        for (BackupTargetStatus status : active) {
            long run = status.getRunning().getId();
            if (!leases.hasExpired(state.term(), run)) {
                extendSnapshot(run);
            } else if (!state.rollback().getSuspected()) {
                logFailure(
                        change(
                                ContentBackupCommand.newBuilder()
                                        .setReport(
                                                ReportBackupRunRequest.newBuilder()
                                                        .setName(status.getTarget()
                                                                .getName())
                                                        .setRunId(run)
                                                        .setEnded(true)
                                                        .setFailure(
                                                                "the backup process was killed or its host is unreachable; the next run continues"))));
            }
        }
    }

    private void extendSnapshot(long run) {
        long soon = time.epochNanos() + BackupTargets.SNAPSHOT_LIFETIME.toNanos() / 2;
        for (Snapshot snapshot : state.readHere(names -> names.snapshots().visible())) {
            if (snapshot.getKind() == SnapshotKind.SNAPSHOT_BACKUP
                    && snapshot.getRequestId() == run
                    && snapshot.getExpiresNanos() < soon) {
                logFailure(state.changeSnapshots(SnapshotCommand.newBuilder()
                        .setUpdate(SnapshotCommand.Update.newBuilder()
                                .setEpoch(snapshot.getEpoch())
                                .setKeepSeconds(BackupTargets.SNAPSHOT_LIFETIME.toSeconds()))));
            }
        }
    }

    private static void logFailure(CompletableFuture<?> change) {
        CompletableFuture<?> _ = change.whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.info(
                        "the record of a content backup was not updated, which will be retried: {}",
                        failure.toString());
            }
        });
    }

    /** The read makes sure that this process leads, because a follower's feature level may be out of date. */
    private CompletableFuture<Void> change(ContentBackupCommand.Builder command) {
        return state.read(names -> command.setNowMillis(time.wallClock().millis()))
                .thenCompose(stamped -> state.change(
                        NamesCommand.newBuilder().setContentBackup(stamped),
                        FeatureLevel.RELEASE_0_4,
                        "a content backup"));
    }

    private void reply(String operation, StreamObserver<ContentBackupReply> client, CompletableFuture<Void> done) {
        ContentBackupReply empty = ContentBackupReply.getDefaultInstance();
        state.replies().send(operation, done.thenApply(nothing -> empty), empty, client);
    }
}
