package io.dbfs.common;

import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.proto.SnapshotRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides which scheduled snapshots a schedule keeps. Intervals are counted from 1970 in UTC.
 *
 * <p>A rule keeps the first snapshot of each of the most recent intervals that have one. Snapshots are counted rather than aged, so
 * neither an outage nor a wrong clock expires them.
 */
public record SnapshotRetention(List<SnapshotRule> rules) {
    private static final long INTERVAL_SECONDS_MIN = 10;
    private static final long INTERVAL_SECONDS_MAX = Duration.ofDays(366).toSeconds();

    /** Half of the snapshots that a system can have, which leaves room for manual ones. */
    private static final int KEPT_MAX = 1000;

    /** Fails with EINVAL if the rules cannot be followed. */
    public void requireValid() {
        for (SnapshotRule rule : rules) {
            if (rule.getIntervalSeconds() < INTERVAL_SECONDS_MIN || rule.getIntervalSeconds() > INTERVAL_SECONDS_MAX) {
                throw new FsException(Errno.EINVAL, "the interval of a schedule must be between 10s and 366d");
            }
            if (rule.getKeep() == 0) {
                throw new FsException(Errno.EINVAL, "each rule of a schedule must keep at least one snapshot");
            }
        }
        long kept = rules.stream()
                .mapToLong(rule -> Integer.toUnsignedLong(rule.getKeep()))
                .sum();
        if (kept > KEPT_MAX) {
            throw new FsException(
                    Errno.EINVAL, "the schedule keeps " + kept + " snapshots; at most " + KEPT_MAX + " are allowed");
        }
        if (rules.stream().map(SnapshotRule::getIntervalSeconds).distinct().count() < rules.size()) {
            throw new FsException(Errno.EINVAL, "the schedule has two rules for the same interval; remove one");
        }
    }

    /** Returns the scheduled snapshots that no rule keeps, oldest first. Without rules, all are kept. */
    public List<Snapshot> surplus(List<Snapshot> oldestFirst) {
        if (rules.isEmpty()) {
            return List.of();
        }
        List<Snapshot> scheduled = oldestFirst.stream()
                .filter(snapshot -> snapshot.getKind() == SnapshotKind.SNAPSHOT_SCHEDULED)
                .toList();
        Set<Snapshot> kept = new HashSet<>();
        rules.forEach(rule -> kept.addAll(keptBy(rule, scheduled)));
        return scheduled.stream().filter(snapshot -> !kept.contains(snapshot)).toList();
    }

    private static List<Snapshot> keptBy(SnapshotRule rule, List<Snapshot> scheduled) {
        List<Snapshot> firsts = new ArrayList<>();
        long previous = Long.MIN_VALUE;
        for (Snapshot snapshot : scheduled) {
            if (interval(rule, snapshot.getTimeNanos()) != previous) {
                firsts.add(snapshot);
            }
            previous = interval(rule, snapshot.getTimeNanos());
        }
        return firsts.subList(Math.max(0, firsts.size() - rule.getKeep()), firsts.size());
    }

    /** Returns the number of the rule's interval that contains a time. */
    public static long interval(SnapshotRule rule, long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nanos) / rule.getIntervalSeconds();
    }
}
