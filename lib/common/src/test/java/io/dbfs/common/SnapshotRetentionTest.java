package io.dbfs.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.proto.SnapshotRule;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SnapshotRetentionTest {
    private final List<Snapshot> hourly = IntStream.range(0, 6)
            .mapToObj(hour -> Snapshot.newBuilder()
                    .setKind(SnapshotKind.SNAPSHOT_SCHEDULED)
                    .setTimeNanos(Duration.ofHours(hour).toNanos())
                    .build())
            .toList();

    private static SnapshotRetention keeping(int keep, Duration interval) {
        return new SnapshotRetention(List.of(SnapshotRule.newBuilder()
                .setIntervalSeconds(interval.toSeconds())
                .setKeep(keep)
                .build()));
    }

    @Test
    void aLongerIntervalKeepsOnlyItsFirstSnapshot() {
        assertEquals(hourly.subList(1, 6), keeping(30, Duration.ofDays(1)).surplus(hourly));
    }

    @Test
    void aSmallerCountKeepsTheNewestSnapshots() {
        assertEquals(hourly.subList(0, 2), keeping(4, Duration.ofHours(1)).surplus(hourly));
        assertEquals(List.of(), keeping(6, Duration.ofHours(1)).surplus(hourly));
    }

    @Test
    void withoutRulesAllAreKept() {
        assertEquals(List.of(), new SnapshotRetention(List.of()).surplus(hourly));
    }
}
