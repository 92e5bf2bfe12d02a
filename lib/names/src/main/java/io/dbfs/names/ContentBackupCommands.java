package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.BackupTargets;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.BackupRun;
import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.BackupTargetRecord;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.BeginBackupRunRequest;
import io.dbfs.proto.ContentBackupCommand;
import io.dbfs.proto.ReportBackupRunRequest;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotCommand;
import io.dbfs.proto.SnapshotKind;
import java.util.Optional;

/** Changes the targets of content backups, and records their runs. A run's snapshot is deleted in the commit that ends the run. */
final class ContentBackupCommands {
    private static final int FAILURE_CHARACTERS_MAX = 2000;

    private final NamesTransaction transaction;
    private final long nowMillis;

    private ContentBackupCommands(NamesTransaction transaction, long nowMillis) {
        this.transaction = transaction;
        this.nowMillis = nowMillis;
    }

    static void apply(NamesTransaction transaction, ContentBackupCommand command) {
        ContentBackupCommands commands = new ContentBackupCommands(transaction, command.getNowMillis());
        switch (command.getCommandCase()) {
            case ADD -> commands.add(command.getAdd());
            case REPLACE -> commands.replace(command.getReplace());
            case REMOVE -> commands.remove(command.getRemove());
            case BEGIN -> commands.begin(command.getBegin());
            case REPORT -> commands.report(command.getReport());
            case COMMAND_NOT_SET -> throw new IllegalStateException("command of a newer version");
        }
    }

    private void add(BackupTargetRecord added) {
        String name = added.getStatus().getTarget().getName();
        if (find(name)
                .filter(existing -> existing.getRequestId() == added.getRequestId())
                .isEmpty()) {
            BackupTargets.requireRoom(transaction.reader().backupTargets(), name);
            put(added, added.getStatus().toBuilder().setCreatedMillis(nowMillis));
        }
    }

    private void replace(BackupTargetRecord changed) {
        BackupTarget target = changed.getStatus().getTarget();
        put(changed, require(target.getName()).getStatus().toBuilder().setTarget(target));
    }

    private void remove(String name) {
        find(name)
                .map(BackupTargetRecord::getStatus)
                .filter(BackupTargetStatus::hasRunning)
                .ifPresent(status -> deleteSnapshot(status.getRunning()));
        NamesTables.BACKUP_TARGETS.delete(transaction.state(), ByteString.copyFromUtf8(name));
    }

    private void begin(BeginBackupRunRequest request) {
        if (request.getRun().getId() == 0) {
            throw new FsException(Errno.EINVAL, "run ID: 0 (expected: a random number)");
        }
        BackupTargetRecord record = require(request.getName());
        BackupTargetStatus status = record.getStatus();
        if (status.getRunning().getId() == request.getRun().getId()) {
            return;
        }
        if (status.hasRunning()) {
            throw new FsException(
                    Errno.EBUSY,
                    "a content backup to " + request.getName() + " is already running on "
                            + status.getRunning().getHost());
        }
        if (request.hasExpectedRuns() && request.getExpectedRuns() != status.getRuns()) {
            throw new FsException(Errno.EBUSY, "another host has already run this backup");
        }
        put(record, status.toBuilder().setRunning(request.getRun().toBuilder().setStartedMillis(nowMillis)));
    }

    private void report(ReportBackupRunRequest report) {
        BackupTargetRecord record = find(report.getName()).orElse(BackupTargetRecord.getDefaultInstance());
        BackupTargetStatus.Builder status = record.getStatus().toBuilder();
        BackupRun run = status.getRunning();
        if (!status.hasRunning() || run.getId() != report.getRunId()) {
            return;
        }
        deleteSnapshot(run);
        if (report.hasSaved()) {
            status.setLastSuccess(report.getSaved().toBuilder().setHost(run.getHost()));
        }
        if (report.hasDamaged()) {
            status.setDamaged(report.getDamaged());
        }
        if (report.getEnded()) {
            status.clearRunning().setRuns(status.getRuns() + 1);
            if (report.getFailure().isEmpty()) {
                status.clearFailures().clearFailure().clearFailedMillis();
            } else {
                String failure = "on " + run.getHost() + ": " + report.getFailure();
                status.setFailures(status.getFailures() + 1)
                        .setFailure(failure.substring(0, Math.min(failure.length(), FAILURE_CHARACTERS_MAX)))
                        .setFailedMillis(nowMillis);
            }
        }
        put(record, status);
    }

    private void deleteSnapshot(BackupRun run) {
        for (Snapshot snapshot : transaction.reader().snapshots().visible()) {
            if (snapshot.getKind() == SnapshotKind.SNAPSHOT_BACKUP && snapshot.getRequestId() == run.getId()) {
                var _ = SnapshotCommands.apply(
                        transaction.state(),
                        SnapshotCommand.newBuilder()
                                .setDelete(SnapshotCommand.Delete.newBuilder().addEpochs(snapshot.getEpoch()))
                                .build());
            }
        }
    }

    private Optional<BackupTargetRecord> find(String name) {
        return transaction.reader().backupTarget(name);
    }

    private BackupTargetRecord require(String name) {
        return find(name).orElseThrow(() -> BackupTargets.unknown(name));
    }

    private void put(BackupTargetRecord record, BackupTargetStatus.Builder status) {
        NamesTables.BACKUP_TARGETS.put(
                transaction.state(),
                status.getTarget().getNameBytes(),
                record.toBuilder().setStatus(status).build());
    }
}
