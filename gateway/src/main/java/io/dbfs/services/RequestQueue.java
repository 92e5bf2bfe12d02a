package io.dbfs.services;

import io.dbfs.services.Admission.Place;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;

/**
 * Reports queue positions to waiting requests and aborts stalled transfers. It runs once per second while any request
 * waits. Thread-safe.
 */
final class RequestQueue {
    private static final long INTERVAL_MILLIS = 1000;

    private final Admission admission;
    private final ScheduledExecutorService timer;
    private final SlowClients served;
    /** The listener and the last reported position of each waiting request. */
    private final Map<Place, News> waiting = new ConcurrentHashMap<>();

    private final Map<String, Place> transfers = new ConcurrentHashMap<>();
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    private record News(IntConsumer listener, int told) {}

    /** @param stallTimeout how long a client may stall while other requests wait */
    RequestQueue(Admission admission, ScheduledExecutorService timer, Duration stallTimeout) {
        this.admission = admission;
        this.timer = timer;
        this.served = new SlowClients((int) Math.max(1, stallTimeout.toMillis() / INTERVAL_MILLIS));
    }

    Admission admission() {
        return admission;
    }

    SlowClients served() {
        return served;
    }

    /**
     * Reports the number of requests ahead of this one, now and after each change, until it is admitted or closed.
     *
     * @param listener must not block
     */
    void reportPosition(Place place, IntConsumer listener) {
        OptionalInt ahead = admission.ahead(place);
        if (ahead.isPresent()) {
            listener.accept(ahead.getAsInt());
            waiting.put(place, new News(listener, ahead.getAsInt()));
            schedule();
        }
    }

    /** Queues an upload. If it has a transfer ID, its client can query the position with {@link #ahead}. */
    void enter(String transferId, Place place) {
        if (!transferId.isEmpty()) {
            transfers.put(transferId, place);
        }
        reportPosition(place, ahead -> {});
    }

    void leave(String transferId, Place place) {
        transfers.remove(transferId, place);
    }

    /** Requests before a transfer's upload; empty if none waits here. */
    OptionalInt ahead(String transferId) {
        Place place = transfers.get(transferId);
        return place == null ? OptionalInt.empty() : admission.ahead(place);
    }

    /** Registers a download that has been admitted. */
    void serve(ReplyStream<?> download) {
        served.add(download);
        download.admit();
        if (download.hasEnded()) {
            // The download may already have finished.
            served.remove(download);
        }
    }

    private void schedule() {
        if (isScheduled.compareAndSet(false, true)) {
            Future<?> _ = timer.schedule(this::check, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void check() {
        isScheduled.set(false);
        waiting.keySet().forEach(place -> waiting.computeIfPresent(place, this::news));
        if (waiting.isEmpty()) {
            served.forget();
        } else {
            served.check();
            schedule();
        }
    }

    /** Null when the request waits no more. */
    private @org.jspecify.annotations.Nullable News news(Place place, News last) {
        OptionalInt ahead = admission.ahead(place);
        if (ahead.isEmpty()) {
            return null;
        }
        if (ahead.getAsInt() != last.told()) {
            last.listener().accept(ahead.getAsInt());
        }
        return new News(last.listener(), ahead.getAsInt());
    }
}
