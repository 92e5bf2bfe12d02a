package io.dbfs.supernode.snapshot;

import static io.dbfs.common.SnapshotRetention.interval;

import io.dbfs.common.SnapshotRetention;
import io.dbfs.machine.ApplyContext;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.proto.SnapshotRule;
import java.util.List;
import java.util.Set;

/** Decides when a scheduled snapshot is due and which snapshots expire. */
record SnapshotSchedule(List<SnapshotRule> rules) {

    /** Whether an interval has begun since the last scheduled snapshot, or the clock has been set back into another one. */
    boolean isDue(long lastNanos, long nowNanos) {
        return rules.stream()
                .anyMatch(rule -> interval(rule, nowNanos) > interval(rule, lastNanos)
                        || (ApplyContext.isClockStep(lastNanos, nowNanos)
                                && interval(rule, nowNanos) != interval(rule, lastNanos)));
    }

    /** Returns the snapshots that have reached the end of their lifetime, or that no rule keeps. */
    List<Snapshot> expired(List<Snapshot> oldestFirst, long nowNanos) {
        Set<Snapshot> surplus = Set.copyOf(new SnapshotRetention(rules).surplus(oldestFirst));
        return oldestFirst.stream()
                .filter(snapshot -> snapshot.getKind() == SnapshotKind.SNAPSHOT_SCHEDULED
                        ? surplus.contains(snapshot)
                        : snapshot.getExpiresNanos() != 0 && snapshot.getExpiresNanos() <= nowNanos)
                .toList();
    }
}
