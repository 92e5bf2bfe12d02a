package io.dbfs.test.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class AwaitTest {
    @Test
    void anInterruptEndsTheWait() {
        AtomicInteger attempts = new AtomicInteger();

        assertThrows(
                AssertionError.class,
                () -> Await.until("never", Duration.ofSeconds(1), () -> {
                    Thread.currentThread().interrupt();
                    return attempts.incrementAndGet() < 0;
                }));

        assertTrue(Thread.interrupted());
        assertEquals(1, attempts.get());
    }
}
