package io.dbfs.cluster.chunk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.testing.Concurrently;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BackgroundBandwidthTest {
    private static final int MIB = 1 << 20;

    private final AtomicLong nanos = new AtomicLong(-5);
    private final BackgroundBandwidth bandwidth = new BackgroundBandwidth(10 * MIB, nanos::get);

    @Test
    void aPieceWaitsForThoseBeforeIt() {
        bandwidth.take(MIB);
        assertEquals(Duration.ofMillis(100), left());
        nanos.addAndGet(Duration.ofMillis(100).toNanos());
        bandwidth.take(5 * MIB);
        assertEquals(Duration.ofMillis(500), left());
    }

    @Test
    void unusedBandwidthIsNotSavedUp() {
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        bandwidth.take(MIB);
        assertEquals(Duration.ofMillis(100), left());
    }

    @Test
    void workThatDoesNotWaitDelaysTheRestForABoundedTime() {
        bandwidth.charge(MIB);
        bandwidth.charge(MIB);
        assertEquals(Duration.ofMillis(200), left());
        bandwidth.charge(1000 * MIB);
        assertEquals(Duration.ofSeconds(10), left());
    }

    @Test
    void aBusyHostLeavesLess() {
        bandwidth.setLoad(0.5);
        bandwidth.take(MIB);
        assertEquals(Duration.ofMillis(100), left());
        nanos.addAndGet(Duration.ofMillis(100).toNanos());
        bandwidth.setLoad(0.75);
        bandwidth.take(MIB);
        assertEquals(Duration.ofMillis(200), left());
        nanos.addAndGet(Duration.ofMillis(200).toNanos());
        bandwidth.setLoad(1);
        bandwidth.take(MIB);
        assertEquals(Duration.ofSeconds(1), left());
    }

    @Test
    void aMirrorKeepsTheFullRateOnABusyHost() {
        bandwidth.setLoad(1);
        bandwidth.takeAtFullRate(MIB);
        assertEquals(Duration.ofMillis(100), left());
    }

    @Test
    void closingEndsTheWait() {
        bandwidth.take(100 * MIB);
        CompletableFuture<Void> waiting = Concurrently.run(() -> bandwidth.take(1));
        bandwidth.close();
        CompletionException ended = assertThrows(
                CompletionException.class,
                () -> waiting.orTimeout(60, TimeUnit.SECONDS).join());
        assertTrue(ended.getCause() instanceof FsException failure && failure.errno() == Errno.EINTR, ended::toString);
    }

    private Duration left() {
        return Duration.ofNanos(bandwidth.waitNanos());
    }
}
