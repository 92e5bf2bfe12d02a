package io.dbfs.console;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Bounds the heap that large requests and replies take from the supernode. It counts bytes, not requests: a slow browser sends small
 * parts, and so leaves room for others. Thread-safe.
 */
final class MemoryBudget {
    private static final int BYTES_MAX = 24 << 20;

    /** One account leaves room for the longest listing of another. */
    private static final int ACCOUNT_BYTES_MAX = 16 << 20;

    private final Duration timeout;
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private final Map<String, Integer> bytesByAccount = new HashMap<>();

    @GuardedBy("this")
    private int usedBytes;

    /** Builds a reply. */
    interface Work {
        WebReply run() throws IOException;
    }

    /** @param timeout how long a request waits for memory */
    MemoryBudget(Duration timeout, LongSupplier nanoTime) {
        this.timeout = timeout;
        this.nanoTime = nanoTime;
    }

    /**
     * Reserves bytes for an account until the reply has been sent.
     *
     * @throws ConsoleRefusal if they do not become free in time
     */
    void serve(HttpExchange exchange, String account, int bytes, Work work) throws IOException {
        try {
            reserve(account, bytes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsoleRefusal(WebReply.UNAVAILABLE, "the console is stopping");
        }
        try {
            work.run().send(exchange);
        } finally {
            add(account, -bytes);
        }
    }

    private synchronized void reserve(String account, int bytes) throws InterruptedException {
        long deadline = nanoTime.getAsLong() + timeout.toNanos();
        while (usedBytes + bytes > BYTES_MAX || bytesByAccount.getOrDefault(account, 0) + bytes > ACCOUNT_BYTES_MAX) {
            long leftNanos = deadline - nanoTime.getAsLong();
            if (leftNanos <= 0) {
                throw new ConsoleRefusal(
                        WebReply.UNAVAILABLE, "too many transfers and listings are running; try again");
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
        add(account, bytes);
    }

    private synchronized void add(String account, int bytes) {
        usedBytes += bytes;
        if (bytesByAccount.merge(account, bytes, Integer::sum) == 0) {
            bytesByAccount.remove(account);
        }
        notifyAll();
    }
}
