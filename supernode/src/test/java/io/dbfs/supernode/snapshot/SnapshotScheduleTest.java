package io.dbfs.supernode.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.SnapshotRetention;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.proto.SnapshotRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class SnapshotScheduleTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final long DAY = Duration.ofDays(1).toNanos();
    private static final long START = 20_000 * DAY;

    private final SnapshotSchedule schedule =
            new SnapshotSchedule(List.of(rule(60, 60), rule(3600, 24), rule(86_400, 30)));
    private final List<Snapshot> snapshots = new ArrayList<>();
    private long lastNanos;

    private static SnapshotRule rule(long seconds, int keep) {
        return SnapshotRule.newBuilder()
                .setIntervalSeconds(seconds)
                .setKeep(keep)
                .build();
    }

    private void tick(long now) {
        if (schedule.isDue(lastNanos, now)) {
            snapshots.add(Snapshot.newBuilder()
                    .setKind(SnapshotKind.SNAPSHOT_SCHEDULED)
                    .setTimeNanos(now)
                    .build());
            lastNanos = now;
        }
        snapshots.removeAll(schedule.expired(snapshots, now));
    }

    @Test
    void afterAMonthTheRecentMinutesHoursAndDaysAreLeft() {
        long end = START + 32 * DAY + 12 * 60 * MINUTE + 30 * MINUTE;
        for (long now = START; now <= end; now += now < end - 2 * DAY ? 60 * MINUTE : MINUTE / 2) {
            tick(now);
        }
        Set<Long> expected = new TreeSet<>();
        LongStream.range(0, 60).forEach(minutes -> expected.add(end - minutes * MINUTE));
        LongStream.range(0, 24).forEach(hours -> expected.add(end - 30 * MINUTE - hours * 60 * MINUTE));
        LongStream.range(3, 33).forEach(days -> expected.add(START + days * DAY));
        assertEquals(
                List.copyOf(expected),
                snapshots.stream().map(Snapshot::getTimeNanos).toList());
    }

    @Test
    void aWrongClockNeitherExpiresTheSnapshotsNorStopsTheSchedule() {
        LongStream.range(0, 10).forEach(minute -> tick(START + minute * MINUTE));
        tick(START + 3650 * DAY);
        tick(START + 11 * MINUTE);
        tick(START + 12 * MINUTE);
        assertEquals(13, snapshots.size());
        assertFalse(
                schedule.isDue(lastNanos, lastNanos - 1), "a clock that is slightly behind takes no second snapshot");
    }

    @Test
    void withoutRulesOnlySnapshotsWithALifetimeExpire() {
        Snapshot backup = Snapshot.newBuilder()
                .setKind(SnapshotKind.SNAPSHOT_BACKUP)
                .setExpiresNanos(START)
                .build();
        List<Snapshot> all = List.of(
                Snapshot.getDefaultInstance(),
                Snapshot.newBuilder().setKind(SnapshotKind.SNAPSHOT_SCHEDULED).build(),
                backup);
        SnapshotSchedule off = new SnapshotSchedule(List.of());
        assertEquals(List.of(), off.expired(all, START - 1));
        assertEquals(List.of(backup), off.expired(all, START));
        assertFalse(off.isDue(0, START));
    }

    @Test
    void rulesThatCannotBeFollowedAreRefused() {
        for (List<SnapshotRule> rules : List.of(
                List.of(rule(9, 1)),
                List.of(rule(-1, 1)),
                List.of(rule(60, 0)),
                List.of(rule(60, -1)),
                List.of(rule(60, 600), rule(120, 600)),
                List.of(rule(60, 1), rule(60, 2)))) {
            assertEquals(
                    Errno.EINVAL,
                    assertThrows(FsException.class, new SnapshotRetention(rules)::requireValid)
                            .errno());
        }
    }
}
