package io.dbfs.fuse.kernel;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the requests that are being served, and admits no more once the daemon hands its mount over. Thread-safe. */
final class ServingGate {
    private final AtomicInteger serving = new AtomicInteger();
    private final CountDownLatch idle = new CountDownLatch(1);
    private volatile boolean closed;

    /** Begins to serve a request; {@link #leave} must follow. Never returns after {@link #close}: the request stays in its slot. */
    void enter() throws InterruptedException {
        serving.incrementAndGet();
        if (closed) {
            leave();
            new CountDownLatch(1).await();
        }
    }

    void leave() {
        if (serving.decrementAndGet() == 0 && closed) {
            idle.countDown();
        }
    }

    /** Admits no more requests, and waits for those that are being served. Returns false on timeout. */
    boolean close(Duration timeout) throws InterruptedException {
        closed = true;
        return serving.get() == 0 || idle.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
}
