package io.dbfs.backup.save;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.backup.FileClient;
import io.dbfs.backup.restic.Cancellation;
import io.dbfs.backup.restic.Repository;
import io.dbfs.common.BackupTargets;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Progress;
import io.dbfs.proto.BackupRun;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.BeginBackupRunRequest;
import io.dbfs.support.host.HostName;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs content backups on this host, and records their results at the supernode. Warnings are single lines. */
public record BackupRunner(AdminClient admin, List<String> supernodes, Progress progress, Consumer<String> warnings) {
    /** A host that would fail leaves a run to the other hosts for this long. Then it runs it, so that the cause is reported. */
    private static final Duration UNSUITABLE_DELAY = Duration.ofMinutes(15);

    private static final Duration BUSY_TIMEOUT = BackupTargets.LEASE.plusSeconds(15);
    private static final Duration BUSY_PAUSE = Duration.ofSeconds(3);

    /**
     * A complete backup. The component names are JSON fields.
     *
     * @param filesRead the number of new and changed files
     * @param bytesAdded the size of the new data, before compression
     */
    public record Saved(
            String target, String id, String time, long files, long bytes, long filesRead, long bytesAdded) {}

    /** How thoroughly a run verifies its backup. */
    public enum Verification {
        /** Reads a part of the repository. */
        ROUTINE,
        /** Compares the backup with the snapshot, and reads the whole repository. */
        COMPARE
    }

    /** Backs up now. If another run has the lease, this waits long enough for the lease of a killed one to expire. */
    public Saved run(String name, Verification verification) throws IOException {
        BeginBackupRunRequest request = request(admin.backupTargets().get(name)).build();
        Optional<String> busy = begin(request);
        busy.ifPresent(
                reason -> warnings.accept(reason + "; waiting up to " + BUSY_TIMEOUT.toSeconds() + " s for it to end"));
        for (long left = BUSY_TIMEOUT.dividedBy(BUSY_PAUSE); busy.isPresent(); left--) {
            if (left == 0 || !Polling.pause(BUSY_PAUSE)) {
                throw CommandFailure.failed(
                        busy.get() + "; try again when it has ended (see: dbfs backup target list)");
            }
            busy = begin(request);
        }
        return run(request, verification);
    }

    private Saved run(BeginBackupRunRequest begun, Verification verification) throws IOException {
        try (Cancellation cancellation = Cancellation.onSignals();
                RunLease lease = new RunLease(admin.backupTargets(), begun, cancellation)) {
            try {
                Saved saved = new BackupJob(
                                this, admin.backupTargets().get(begun.getName()), verification, lease, cancellation)
                        .run();
                lease.succeed();
                return saved;
            } catch (IOException | RuntimeException failure) {
                lease.fail(failure);
                throw failure;
            }
        }
    }

    /** Backs up if the schedule says so, and no other host has started. */
    public Optional<Saved> runIfDue(String name, Verification verification) throws IOException {
        BackupTargetStatus status = admin.backupTargets().get(name);
        if (!status.hasDueMillis()) {
            return Optional.empty();
        }
        boolean isSuitable = Repository.isAvailable(status.getTarget().getRepository()) && FileClient.hasCertificate();
        if (!isSuitable && status.getDueMillis() < UNSUITABLE_DELAY.toMillis()) {
            return Optional.empty();
        }
        BeginBackupRunRequest request =
                request(status).setExpectedRuns(status.getRuns()).build();
        return begin(request).isPresent() ? Optional.empty() : Optional.of(run(request, verification));
    }

    private static BeginBackupRunRequest.Builder request(BackupTargetStatus status) {
        return BeginBackupRunRequest.newBuilder()
                .setName(status.getTarget().getName())
                .setRun(BackupRun.newBuilder()
                        .setId(new SecureRandom().nextLong(1, Long.MAX_VALUE))
                        .setHost(HostName.current()));
    }

    /** Takes the lease, or returns why it is not free. */
    private Optional<String> begin(BeginBackupRunRequest request) {
        try {
            admin.backupTargets().begin(request);
            return Optional.empty();
        } catch (FsException refused) {
            if (refused.errno() != Errno.EBUSY) {
                throw refused;
            }
            return Optional.of(refused.explanation());
        }
    }
}
