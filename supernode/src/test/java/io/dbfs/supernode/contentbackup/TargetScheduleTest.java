package io.dbfs.supernode.contentbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.BackupTargetStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TargetScheduleTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 1440 * MINUTE;

    /** 02:00 on some day. */
    private static final long START = 20_000 * DAY + 120 * MINUTE;

    private final BackupTargetStatus.Builder status = BackupTargetStatus.newBuilder()
            .setCreatedMillis(START - 10 * DAY)
            .setTarget(BackupTarget.newBuilder().setIntervalSeconds(86_400).setOffsetSeconds(7200));

    private boolean isDue(long now) {
        return TargetSchedule.withDueTime(status.build(), now).hasDueMillis();
    }

    private void assertBecomesDue(long time) {
        assertEquals(List.of(false, true), List.of(isDue(time - 1), isDue(time)));
    }

    @Test
    void aNewTargetIsDueUnlessItRunsOrHasNoSchedule() {
        assertTrue(isDue(status.getCreatedMillis()));
        status.getRunningBuilder().setId(1);
        assertFalse(isDue(START));
        status.clearRunning().getTargetBuilder().clearIntervalSeconds();
        assertFalse(isDue(START) || TargetSchedule.isOverdue(status.build(), START));
    }

    @Test
    void aLateBackupDoesNotShiftTheSchedule() {
        status.getLastSuccessBuilder().setTimeMillis(START + 600 * MINUTE);
        assertBecomesDue(START + DAY);
        assertFalse(TargetSchedule.isOverdue(status.build(), START + 2 * DAY));
        assertTrue(TargetSchedule.isOverdue(status.build(), START + 3 * DAY));
    }

    @Test
    void retriesBackOffToAnHour() {
        status.setFailedMillis(START).setFailures(1);
        assertBecomesDue(START + MINUTE);
        status.setFailures(1000);
        assertBecomesDue(START + 60 * MINUTE);
    }

    @Test
    void failedMaintenanceIsRetriedAfterLocksExpireAndNeverDelaysTheNextBackup() {
        status.setFailedMillis(START).setFailures(1).getLastSuccessBuilder().setTimeMillis(START);
        assertBecomesDue(START + 35 * MINUTE);
        status.setFailures(1000);
        assertBecomesDue(START + DAY);
    }

    @Test
    void timesFromAClockThatWasAheadPostponeNothing() {
        status.setFailedMillis(START + 400 * DAY)
                .setFailures(1)
                .getLastSuccessBuilder()
                .setTimeMillis(START + 400 * DAY);
        assertTrue(isDue(START));
    }
}
