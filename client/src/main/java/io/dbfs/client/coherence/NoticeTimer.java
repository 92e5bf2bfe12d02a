package io.dbfs.client.coherence;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The clock of the notices to the kernel. */
interface NoticeTimer {
    long nowNanos();

    /** Completes after the delay, on a thread that must not be blocked. */
    default CompletableFuture<Void> after(Duration delay) {
        return new CompletableFuture<Void>().completeOnTimeout(null, delay.toNanos(), TimeUnit.NANOSECONDS);
    }
}
