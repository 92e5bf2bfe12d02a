package io.dbfs.rpc.request;

import io.dbfs.proto.SlowRequest;
import io.grpc.Attributes;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request that this process works on. The thread that works on it notes what it waits for; a thread that continues the work later has to
 * {@link #enter} the request first. Thread-safe.
 */
public final class ServedRequest {
    private static final ThreadLocal<@Nullable ServedRequest> OF_THREAD = new ThreadLocal<>();

    private final RequestsInFlight all;
    private final String kind;
    private final Attributes caller;
    private final int place;
    private volatile long busySinceNanos;
    private volatile boolean awaitsClient;
    private volatile @Nullable RequestWait wait;

    /** @param place the slot in {@code all}, or a negative number if the request is not tracked */
    ServedRequest(RequestsInFlight all, String kind, Attributes caller, int place) {
        this.all = all;
        this.kind = kind;
        this.caller = caller;
        this.place = place;
        this.busySinceNanos = all.nanoTime();
    }

    /** The request that this thread works on; null if there is none. */
    public static @Nullable ServedRequest current() {
        return OF_THREAD.get();
    }

    /** Sets this thread's request, which may be null, and returns the previous one. */
    public static @Nullable ServedRequest enter(@Nullable ServedRequest request) {
        ServedRequest before = OF_THREAD.get();
        if (before != request) {
            OF_THREAD.set(request);
        }
        return before;
    }

    /** Does a part of the work on a request. */
    public static void run(@Nullable ServedRequest request, Runnable work) {
        ServedRequest before = enter(request);
        try {
            work.run();
        } finally {
            var _ = enter(before);
        }
    }

    /** Records what the current request, if any, is waiting for. Null means no known wait. */
    public static void waitFor(@Nullable RequestWait what) {
        ServedRequest request = OF_THREAD.get();
        if (request != null) {
            request.wait = what;
        }
    }

    /** Marks the request as waiting for its client, which does not count as server time. */
    public void awaitClient() {
        awaitsClient = true;
    }

    /** Marks the end of the wait for the client. */
    public void proceed() {
        busySinceNanos = all.nanoTime();
        awaitsClient = false;
    }

    /** Excludes the wait of a long poll from the server time of a request, if there is one. */
    public static CompletableFuture<Void> idleUntil(@Nullable ServedRequest request, CompletableFuture<Void> event) {
        if (request == null) {
            return event;
        }
        request.awaitClient();
        return event.thenRun(request::proceed);
    }

    /** Ends the request after its reply or the client's disconnection. Idempotent. */
    public void end() {
        all.remove(this, place);
    }

    /** Returns the time since the last wait for the client, or zero during such a wait. */
    Duration busy(long nowNanos) {
        return awaitsClient ? Duration.ZERO : Duration.ofNanos(nowNanos - busySinceNanos);
    }

    /** @param names formats a caller */
    SlowRequest describe(long nowNanos, Function<Attributes, String> names) {
        SlowRequest.Builder described = SlowRequest.newBuilder()
                .setKind(kind)
                .setCaller(names.apply(caller))
                .setBusyMillis(TimeUnit.NANOSECONDS.toMillis(busy(nowNanos).toNanos()));
        RequestWait what = wait;
        if (what != null) {
            described.setWaitsFor(what.describe()).addAllSessions(what.sessions());
        }
        return described.build();
    }

    /** A resource or peer that a request waits for. Thread-safe. */
    @FunctionalInterface
    public interface RequestWait {
        /** The disk of the process itself. */
        RequestWait DISK = () -> "its disk";

        /**
         * Returns a text such as "node 3", which is empty after the wait. Called rarely, by any thread, and does not
         * block.
         */
        String describe();

        /** Sessions of the mounts that are to answer. */
        default Collection<Long> sessions() {
            return List.of();
        }

        /** A wait that ends with a future. */
        static RequestWait until(Future<?> done, RequestWait what) {
            return () -> done.isDone() ? "" : what.describe();
        }
    }
}
