package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.supernode.contentbackup.TargetSchedule;
import java.time.Duration;
import java.util.function.Consumer;

/** Health rules for the targets of content backups. */
final class ContentBackupRules {
    private ContentBackupRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        long now = system.now().toEpochMilli();
        for (BackupTargetStatus status : system.status().getBackupTargetsList()) {
            String name = status.getTarget().getName();
            Duration age =
                    Duration.ofMillis(Math.max(0, now - status.getLastSuccess().getTimeMillis()));
            String last = status.hasLastSuccess()
                    ? "the last good backup is " + Quantities.describeTime(age) + " old"
                    : "there is no good backup yet";
            if (status.getFailures() > 0) {
                found.accept(
                        new Finding(HealthCode.CONTENT_BACKUP_FAILED, name, last + "; failed " + status.getFailure()));
            }
            if (TargetSchedule.isOverdue(status, now)) {
                found.accept(new Finding(HealthCode.CONTENT_BACKUP_OVERDUE, name, last));
            }
        }
    }
}
