package io.dbfs.daemon.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.daemon.process.StartProgress.Work;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StartProgressTest {
    private Work total = new Work(Duration.ofMinutes(1), 1 << 30, 1 << 30);
    private final StartProgress progress = new StartProgress(() -> total);

    private boolean advancesBy(long cpuMillis, long readBytes, long writtenBytes) {
        total = total.plus(new Work(Duration.ofMillis(cpuMillis), readBytes, writtenBytes));
        return progress.advanced();
    }

    @Test
    void computingReadingAndWritingAreProgress() {
        assertTrue(advancesBy(1000, 0, 0));
        assertTrue(advancesBy(0, 4096, 0));
        assertTrue(advancesBy(0, 0, 8 << 20));
    }

    @Test
    void retryingAndLoggingAreNoProgressHoweverLongTheyLast() {
        for (int interval = 0; interval < 1000; interval++) {
            assertFalse(advancesBy(50, 0, 4096));
        }
    }
}
