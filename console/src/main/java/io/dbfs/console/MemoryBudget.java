package io.dbfs.console;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the heap that large requests and replies take from the supernode. It counts bytes, not requests: a slow browser sends small
 * parts, and so leaves room for others. Thread-safe.
 */
final class MemoryBudget {
    private static final int BYTES_MAX = 24 << 20;
    private static final long WAIT_SECONDS = 3;

    private final Semaphore free = new Semaphore(BYTES_MAX);

    /** Builds a reply. */
    interface Work {
        WebReply run() throws IOException;
    }

    /**
     * Reserves bytes until the reply has been sent.
     *
     * @throws ConsoleRefusal if they do not become free in time
     */
    void serve(HttpExchange exchange, int bytes, Work work) throws IOException {
        try {
            if (!free.tryAcquire(bytes, WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new ConsoleRefusal(
                        WebReply.UNAVAILABLE, "too many transfers and listings are running; try again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsoleRefusal(WebReply.UNAVAILABLE, "the console is stopping");
        }
        try {
            work.run().send(exchange);
        } finally {
            free.release(bytes);
        }
    }
}
