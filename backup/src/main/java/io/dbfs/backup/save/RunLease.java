package io.dbfs.backup.save;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.tree.BackupTargetAdmin;
import io.dbfs.backup.restic.Cancellation;
import io.dbfs.common.BackupTargets;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.host.CommandError;
import io.dbfs.proto.BeginBackupRunRequest;
import io.dbfs.proto.ReportBackupRunRequest;
import io.dbfs.proto.SavedBackup;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The right to back up to one target. It is renewed in the background, and the work is cancelled if it is lost. */
final class RunLease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunLease.class);
    private static final long RENEWAL_SECONDS = 5;

    private final BackupTargetAdmin targets;
    private final BeginBackupRunRequest begun;
    private final Cancellation cancellation;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("backup-lease"));
    private volatile long renewedNanos = System.nanoTime();

    RunLease(BackupTargetAdmin targets, BeginBackupRunRequest begun, Cancellation cancellation) {
        this.targets = targets;
        this.begun = begun;
        this.cancellation = cancellation;
        Future<?> _ = timer.scheduleWithFixedDelay(this::renew, RENEWAL_SECONDS, RENEWAL_SECONDS, TimeUnit.SECONDS);
    }

    long id() {
        return begun.getRun().getId();
    }

    @CanIgnoreReturnValue
    private boolean renew() {
        long sent = System.nanoTime();
        try {
            targets.renew(begun.getName(), id());
            renewedNanos = sent;
            return true;
        } catch (RuntimeException failure) {
            LOG.debug("the lease was not renewed", failure);
            if (failure instanceof FsException refused && refused.errno() == Errno.ESTALE) {
                cancellation.cancel(refused.explanation());
            } else if (System.nanoTime() - renewedNanos > BackupTargets.LEASE.toNanos()) {
                cancellation.cancel("the lease of this run has expired: "
                        + CommandError.about(failure).line());
            }
            return false;
        }
    }

    /** Returns when the supernode has confirmed the lease, and fails if it is lost. */
    void confirm() {
        while (!renew() && Polling.pause(Duration.ofSeconds(1))) {
            cancellation.check();
        }
        cancellation.check();
    }

    /** Deletes the snapshot of the run, and records its backup if that is complete. */
    void releaseSnapshot(Optional<SavedBackup> saved) {
        confirm();
        ReportBackupRunRequest.Builder report = report();
        saved.ifPresent(report::setSaved);
        targets.report(report.build());
    }

    void recordCheck(boolean damaged) {
        confirm();
        targets.report(report().setDamaged(damaged).build());
    }

    void succeed() {
        confirm();
        targets.report(report().setEnded(true).build());
    }

    /** Records a failure. If the supernode is unreachable, it ends the run when the lease expires. */
    void fail(Exception failure) {
        try {
            targets.report(report().setEnded(true)
                    .setFailure(CommandError.about(failure).line())
                    .build());
        } catch (CommandFailure | FsException unrecorded) {
            LOG.debug("the failure was not recorded", unrecorded);
        }
    }

    private ReportBackupRunRequest.Builder report() {
        return ReportBackupRunRequest.newBuilder().setName(begun.getName()).setRunId(id());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
