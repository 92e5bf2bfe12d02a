package io.dbfs.client.lock;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LockLedgerTest {
    /** Lengths that `lock_lease` can have, in seconds. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 30, 3600})
    void repliesArriveLongBeforeTheLeaseEnds(int seconds) {
        Duration lease = Duration.ofSeconds(seconds);
        Duration left = lease;
        for (int round = 0; round < 100; round++) {
            Duration held = LockLedger.hold(left);
            assertTrue(held.compareTo(left.minus(lease.dividedBy(5))) < 0, left + " left, held for " + held);
            // It runs from the time the renewal was sent.
            left = lease.minus(held);
        }
    }
}
