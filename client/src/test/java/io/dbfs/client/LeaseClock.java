package io.dbfs.client;

import io.dbfs.testing.Await;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The clock of a mount's cache leases. It follows real time unless a test stops or advances it. Thread-safe. */
final class LeaseClock implements LongSupplier {
    private long offsetNanos;
    private OptionalLong stoppedAt = OptionalLong.empty();

    @Override
    public synchronized long getAsLong() {
        return stoppedAt.orElse(System.nanoTime() + offsetNanos);
    }

    /** Simulates a pause of the mount's process. */
    synchronized void advance(Duration pause) {
        offsetNanos += pause.toNanos();
    }

    /** Runs the action while the leases are valid. They cannot expire meanwhile, even if this JVM stalls. */
    <T> T withLeases(BooleanSupplier leasesValid, Supplier<T> action) {
        T result;
        try {
            Await.until("the cache leases are valid", () -> {
                stopAtPresent();
                return leasesValid.getAsBoolean();
            });
            result = action.get();
        } finally {
            resume();
        }
        Await.until("the cache leases are renewed", leasesValid);
        return result;
    }

    private synchronized void stopAtPresent() {
        stoppedAt = OptionalLong.of(System.nanoTime() + offsetNanos);
    }

    private synchronized void resume() {
        stoppedAt = OptionalLong.empty();
    }
}
