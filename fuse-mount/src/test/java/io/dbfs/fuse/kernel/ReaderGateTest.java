package io.dbfs.fuse.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.concurrent.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class ReaderGateTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final ReaderGate turns = new ReaderGate();
    private final BlockingQueue<Integer> woken = new LinkedBlockingQueue<>();

    @Test
    void theThreadThatWaitsShortestIsWokenFirst() throws Exception {
        assertTrue(turns.take(LONG));
        assertTrue(turns.take(LONG));
        for (int thread = 0; thread < 3; thread++) {
            park(thread);
        }
        assertTrue(turns.leave());
        for (int expected = 2; expected >= 0; expected--) {
            // The last reader is replaced by one thread, whose turn ends here as well.
            assertTrue(turns.leave());
            assertEquals(expected, woken.take());
        }
        assertFalse(turns.leave());
    }

    private void park(int number) {
        Thread thread = DaemonThreads.create("parked", () -> {
            try {
                if (turns.take(LONG)) {
                    woken.add(number);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        thread.start();
        while (thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
    }
}
