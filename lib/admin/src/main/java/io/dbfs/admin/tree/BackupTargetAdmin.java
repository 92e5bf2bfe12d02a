package io.dbfs.admin.tree;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.BackupTargets;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.BackupTargetName;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.BeginBackupRunRequest;
import io.dbfs.proto.ContentBackupsGrpc;
import io.dbfs.proto.ListHeldRequest;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.PutBackupTargetRequest;
import io.dbfs.proto.RenewBackupRunRequest;
import io.dbfs.proto.ReportBackupRunRequest;
import io.dbfs.proto.RepositorySecrets;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Administers the targets and runs of content backups. */
public record BackupTargetAdmin(SystemAccess access) {
    public List<BackupTargetStatus> list() {
        return access.statusFromLeader().getBackupTargetsList();
    }

    /** Returns a target, or fails if there is none with this name. */
    public BackupTargetStatus get(String name) {
        return list().stream()
                .filter(status -> status.getTarget().getName().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> CommandFailure.failed(BackupTargets.unknown(name).explanation()));
    }

    /** Fails if {@link #add} would, so that no repository is created in vain. */
    public void requireAddable(BackupTarget target, RepositorySecrets secrets) {
        requireAdministrator();
        try {
            BackupTargets.requireSize(target, secrets);
            BackupTargets.requireRoom(list(), target.getName());
        } catch (FsException refused) {
            throw explained(refused);
        }
    }

    /** Fails unless the caller is an administrator. The call is a cheap one that changes nothing. */
    public void requireAdministrator() {
        call(access, NamespaceChecksGrpc.getListHeldMethod(), ListHeldRequest.getDefaultInstance());
    }

    public void add(BackupTarget target, RepositorySecrets secrets) {
        put(PutBackupTargetRequest.newBuilder().setTarget(target).setSecrets(secrets));
    }

    public void replace(BackupTarget target, RepositorySecrets secrets) {
        put(PutBackupTargetRequest.newBuilder()
                .setTarget(target)
                .setSecrets(secrets)
                .setReplace(true));
    }

    private void put(PutBackupTargetRequest.Builder request) {
        call(
                access.encrypted(),
                ContentBackupsGrpc.getPutBackupTargetMethod(),
                request.setRequestId(ThreadLocalRandom.current().nextLong()).build());
    }

    public void remove(String name) {
        call(access, ContentBackupsGrpc.getRemoveBackupTargetMethod(), named(name));
    }

    public RepositorySecrets secrets(String name) {
        return call(access.encrypted(), ContentBackupsGrpc.getGetBackupSecretsMethod(), named(name))
                .getSecrets();
    }

    /** Takes the lease of a target; EBUSY if another run has it. */
    public void begin(BeginBackupRunRequest request) {
        call(access, ContentBackupsGrpc.getBeginBackupRunMethod(), request);
    }

    /** Extends the lease of a run; ESTALE if the run has ended. */
    public void renew(String name, long run) {
        call(
                access,
                ContentBackupsGrpc.getRenewBackupRunMethod(),
                RenewBackupRunRequest.newBuilder().setName(name).setRunId(run).build());
    }

    public void report(ReportBackupRunRequest report) {
        call(access, ContentBackupsGrpc.getReportBackupRunMethod(), report);
    }

    private static BackupTargetName named(String name) {
        return BackupTargetName.newBuilder().setName(name).build();
    }

    @CanIgnoreReturnValue
    private static <Q, A> A call(SystemAccess system, MethodDescriptor<Q, A> method, Q request) {
        try {
            return system.supernode(method, request);
        } catch (FsException refused) {
            throw explained(refused);
        }
    }

    private static RuntimeException explained(FsException refused) {
        return switch (refused.errno()) {
            case EINVAL -> CommandFailure.usage(refused.explanation());
            case ENOENT, EEXIST, ENOSPC, EOPNOTSUPP -> CommandFailure.failed(refused.explanation());
            default -> refused;
        };
    }
}
