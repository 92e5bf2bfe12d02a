package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class LeaseValidityTest {
    private static final long HOLD = LeaseTimes.HOLD.toNanos();
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private long monotonic;
    private long wallAhead;
    private final LeaseValidity validity = new LeaseValidity(() -> monotonic, () -> monotonic + wallAhead);

    @Test
    void aRenewalCountsFromWhenItWasSent() {
        monotonic = 10;
        validity.renewed(7);
        validity.renewed(5);
        assertEquals(HOLD - 3, validity.leftNanos());
    }

    @Test
    void afterASuspendOnlyANewRenewalCounts() {
        validity.renewed(0);
        monotonic = 10;
        wallAhead = HOUR;
        assertEquals(0, validity.leftNanos());
        validity.renewed(5);
        assertEquals(0, validity.leftNanos());
        validity.renewed(10);
        assertEquals(HOLD, validity.leftNanos());
    }

    @Test
    void aClockThatIsSetBackNeitherProlongsALeaseNorHidesASuspend() {
        validity.renewed(0);
        wallAhead = -HOUR;
        assertEquals(HOLD, validity.leftNanos());
        wallAhead = 0;
        assertEquals(0, validity.leftNanos());
    }
}
