package io.dbfs.natives;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class WakeUpsTest {
    @Test
    void aThreadThatWaitsIsCounted() {
        long before = WakeUps.count();
        while (WakeUps.count() < before + 10) {
            LockSupport.parkNanos(1);
        }
        assertTrue(before > 0, "before: " + before);
    }
}
