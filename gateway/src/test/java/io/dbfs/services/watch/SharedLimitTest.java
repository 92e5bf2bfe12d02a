package io.dbfs.services.watch;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class SharedLimitTest {
    private final SharedLimit limit = new SharedLimit(100, 80);

    @Test
    void aCacheUsesWhatOthersLeaveAndShrinksWhenTheyNeedTheirShare() {
        SharedLimit.Share large = limit.newShare();
        SharedLimit.Share small = limit.newShare();
        assertTrue(large.isExceededBy(81));
        assertFalse(large.isExceededBy(80));

        assertFalse(small.isExceededBy(50));
        assertTrue(small.isExceededBy(51));
        assertTrue(large.isExceededBy(51));
        assertFalse(large.isExceededBy(50));

        small.close();
        assertFalse(large.isExceededBy(80));
    }
}
