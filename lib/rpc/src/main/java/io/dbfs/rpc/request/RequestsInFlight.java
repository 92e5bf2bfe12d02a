package io.dbfs.rpc.request;

import io.dbfs.proto.SlowRequest;
import io.grpc.Attributes;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the running requests of a process without locks or additional allocation. Each thread searches a fixed array
 * for a free slot near its own. Beyond a few thousand concurrent requests, some are not tracked. Thread-safe.
 */
public final class RequestsInFlight {
    private static final int PLACES = 4096;
    private static final int TRIES = 64;
    /** References in a cache line, so that threads do not share one. */
    private static final int DISTANCE = 16;

    private static final int LISTED_MAX = 100;

    private final AtomicReferenceArray<@Nullable ServedRequest> places = new AtomicReferenceArray<>(PLACES);
    private final LongSupplier nanoTime;

    /** @param nanoTime a monotonic clock */
    public RequestsInFlight(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Registers a new request, which the caller must end.
     *
     * @param kind such as the full name of an rpc
     * @param caller its connection's attributes
     */
    public ServedRequest begin(String kind, Attributes caller) {
        int first = (int) Thread.currentThread().threadId() * DISTANCE;
        for (int at = first; at < first + TRIES; at++) {
            int place = at & PLACES - 1;
            if (places.getPlain(place) == null) {
                ServedRequest request = new ServedRequest(this, kind, caller, place);
                if (places.compareAndSet(place, null, request)) {
                    return request;
                }
            }
        }
        return new ServedRequest(this, kind, caller, -1);
    }

    void remove(ServedRequest request, int place) {
        if (place >= 0 && places.getPlain(place) == request) {
            places.compareAndSet(place, request, null);
        }
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    /**
     * Returns the requests that have run for longer than {@link SlowWait#SLOW}, the longest first, at most 100.
     *
     * @param callers formats a caller by the attributes of its connection
     */
    public List<SlowRequest> slow(Function<Attributes, String> callers) {
        long now = nanoTime();
        return IntStream.range(0, PLACES)
                .mapToObj(places::get)
                .filter(Objects::nonNull)
                .filter(request -> request.busy(now).compareTo(SlowWait.SLOW) > 0)
                .map(request -> request.describe(now, callers))
                .sorted(Comparator.comparingLong(SlowRequest::getBusyMillis).reversed())
                .limit(LISTED_MAX)
                .toList();
    }
}
