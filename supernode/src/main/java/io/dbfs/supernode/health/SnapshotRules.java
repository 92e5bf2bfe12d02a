package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.SnapshotRule;
import io.dbfs.proto.SnapshotSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** Health rules for the schedule of snapshots. */
final class SnapshotRules {
    private static final String SUBJECT = "snapshots";
    private static final Duration EXPIRY_REPORTED = Duration.ofDays(1);

    /** Keeps a schedule of short intervals from always appearing to be due. */
    private static final long GRACE_SECONDS = 30;

    private SnapshotRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        SnapshotSummary summary = system.status().getSnapshots();
        Instant last = Instant.EPOCH.plusNanos(summary.getScheduledNanos());
        boolean due = summary.getScheduleList().stream()
                .mapToLong(SnapshotRule::getIntervalSeconds)
                .anyMatch(seconds ->
                        (system.now().getEpochSecond() - GRACE_SECONDS) / seconds > last.getEpochSecond() / seconds);
        if (due) {
            found.accept(new Finding(HealthCode.SNAPSHOT_OVERDUE, SUBJECT, "none for " + since(last, system)));
        }
        Instant expired = Instant.EPOCH.plusNanos(summary.getExpiredEarlyNanos());
        if (Duration.between(expired, system.now()).abs().compareTo(EXPIRY_REPORTED) < 0) {
            found.accept(new Finding(
                    HealthCode.SNAPSHOTS_EXPIRED_EARLY, SUBJECT, "last " + since(expired, system) + " ago"));
        }
    }

    private static String since(Instant time, HealthInputs system) {
        return Quantities.describeTime(Duration.ofSeconds(
                Math.max(0, Duration.between(time, system.now()).toSeconds())));
    }
}
