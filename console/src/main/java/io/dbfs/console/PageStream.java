package io.dbfs.console;

import com.sun.net.httpserver.HttpExchange;
import io.dbfs.support.http.HttpListener;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Sends a page's data whenever it has changed, as server-sent events. A stream ends after some seconds and the browser asks again, by the same
 * connection: so its login is checked again, and a browser that does not read is cut off by the time limit for replies. Nothing is queued.
 * Thread-safe.
 */
final class PageStream implements AutoCloseable {
    private static final String EVENTS = "text/event-stream";

    /** Each occupies a thread. */
    static final int STREAMS_MAX = 12;

    /** Ends before the server cuts it off. */
    private static final Duration LENGTH = HttpListener.TIME_MAX.dividedBy(2);

    private static final long UNKNOWN_LENGTH = 0;

    private final SharedPages pages;
    private final LongSupplier nanoTime;
    private final Semaphore free = new Semaphore(STREAMS_MAX);
    /** Wakes up the streams between two reads. */
    private volatile CountDownLatch change = new CountDownLatch(1);

    private volatile boolean closed;

    /** @param nanoTime a monotonic clock */
    PageStream(SharedPages pages, LongSupplier nanoTime) {
        this.pages = pages;
        this.nanoTime = nanoTime;
    }

    /**
     * Serves one request.
     *
     * @throws ConsoleRefusal if there are too many streams
     * @throws IOException if the browser has gone
     */
    void send(HttpExchange exchange, ConsoleAccount account, PageQuery query) throws IOException {
        if (!free.tryAcquire()) {
            throw new ConsoleRefusal(
                    WebReply.UNAVAILABLE, "too many pages are open (expected: at most " + STREAMS_MAX + ")");
        }
        try {
            exchange.getResponseHeaders().set("Content-Type", EVENTS);
            exchange.sendResponseHeaders(WebReply.OK, UNKNOWN_LENGTH);
            follow(exchange.getResponseBody(), account, query);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            free.release();
        }
    }

    private void follow(OutputStream browser, ConsoleAccount account, PageQuery query)
            throws IOException, InterruptedException {
        long begun = nanoTime.getAsLong();
        String sent = "";
        do {
            CountDownLatch changed = change;
            String event = event(account, query);
            if (!event.equals(sent)) {
                browser.write(event.getBytes(StandardCharsets.UTF_8));
                browser.flush();
                sent = event;
            }
            long left = LENGTH.toNanos() - (nanoTime.getAsLong() - begun);
            var _ = changed.await(Math.min(left, query.page().interval().toNanos()), TimeUnit.NANOSECONDS);
        } while (!closed && nanoTime.getAsLong() - begun < LENGTH.toNanos());
    }

    /** A missing leader is reported as an event and does not end the stream. */
    private String event(ConsoleAccount account, PageQuery query) {
        try {
            return event("page", pages.read(account, query));
        } catch (ConsoleRefusal refusal) {
            return event("problem", refusal.text());
        }
    }

    /** A stream that has one event, and ends. */
    static WebReply only(String type) {
        return new WebReply(WebReply.OK, EVENTS, event(type, "-").getBytes(StandardCharsets.UTF_8));
    }

    private static String event(String type, String text) {
        return text.lines()
                .map(line -> "data: " + line + "\n")
                .collect(Collectors.joining("", "event: " + type + "\n", "\n"));
    }

    /** Sends the effect of an action without waiting for the pages' intervals. */
    synchronized void refresh() {
        pages.clear();
        CountDownLatch awaited = change;
        change = new CountDownLatch(1);
        awaited.countDown();
    }

    /** Ends all streams. */
    @Override
    public void close() {
        closed = true;
        refresh();
    }
}
