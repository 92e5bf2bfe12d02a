package io.dbfs.supernode.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.ActivityPeriod;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ActivityRingTest {
    private final ActivityRing ring = new ActivityRing(Duration.ofSeconds(5), Duration.ofSeconds(15));

    private static ActivityPeriod period(long begin, double operations, double bytes, long micros) {
        return ActivityPeriod.newBuilder()
                .setBeginSeconds(begin)
                .setOperationsPerSecond(operations)
                .setBytesPerSecond(bytes)
                .setLatencyMicros(micros)
                .build();
    }

    @Test
    void aPeriodHasTheMeansOfItsSamples() {
        ring.add(period(100, 10, 1000, 50));
        ring.add(period(104, 30, 3000, 90));
        assertEquals(List.of(), ring.after(-1));
        ring.add(period(105, 0, 0, 0));
        // Each operation counts the same.
        assertEquals(List.of(period(100, 20, 2000, 80)), ring.after(-1));
        assertEquals(List.of(), ring.after(100));
        ring.add(period(112, 1, 1, 1));
        assertEquals(List.of(period(100, 20, 2000, 80), period(105, 0, 0, 0)), ring.after(-1));
    }

    @Test
    void theOldestPeriodLeaves() {
        for (int second = 0; second < 100; second++) {
            ring.add(period(second, 1, 1, 1));
        }
        assertEquals(
                List.of(80L, 85L, 90L),
                ring.after(-1).stream().map(ActivityPeriod::getBeginSeconds).toList());
    }

    @Test
    void aGapIsLeftOut() {
        ring.add(period(0, 1, 1, 1));
        ring.add(period(1000, 1, 1, 1));
        ring.add(period(1005, 1, 1, 1));
        assertEquals(
                List.of(0L, 1000L),
                ring.after(-1).stream().map(ActivityPeriod::getBeginSeconds).toList());
    }
}
