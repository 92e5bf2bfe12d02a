package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class SupernodeClockTest {
    private static final long REPLY_NANOS = 1_000_000;
    private static final long ROUND_TRIP_NANOS = 500;

    private static long timeAfterAReply(long wallNanos) {
        SupernodeClock clock = new SupernodeClock(() -> ROUND_TRIP_NANOS, () -> wallNanos);
        clock.reported(REPLY_NANOS);
        clock.asked(0, REPLY_NANOS);
        return clock.now();
    }

    @Test
    void aSlowReplyDoesNotPutChangesOfNamesBeforeEarlierWrites() {
        assertEquals(REPLY_NANOS + 400, timeAfterAReply(REPLY_NANOS + 400));
    }

    @Test
    void aWrongWallClockIsIgnored() {
        assertEquals(REPLY_NANOS, timeAfterAReply(REPLY_NANOS + ROUND_TRIP_NANOS + 1));
        assertEquals(REPLY_NANOS, timeAfterAReply(REPLY_NANOS - 1));
    }
}
