package io.dbfs.rpc.request;

import io.dbfs.proto.SlowRequest;
import io.grpc.Attributes;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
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

    /** @param place where {@code all} has it; negative: nowhere */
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

    /** This thread works on a request from now on, or on none. Returns what it worked on before. */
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
            ServedRequest unused = enter(before);
        }
    }

    /** The current request, if there is one, waits for this from now on; null: for nothing that is known. */
    public static void waitFor(@Nullable RequestWait what) {
        ServedRequest request = OF_THREAD.get();
        if (request != null) {
            request.wait = what;
        }
    }

    /** It waits for its client, for as long as that takes: this is not the server's work. */
    public void awaitClient() {
        awaitsClient = true;
    }

    /** Its client has answered. */
    public void proceed() {
        busySinceNanos = all.nanoTime();
        awaitsClient = false;
    }

    /** It was answered, or its client is gone. May be called several times. */
    public void end() {
        all.remove(this, place);
    }

    /** How long it has been worked on since its client was last waited for; zero while it is. */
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

    /** What a request waits for. Thread-safe. */
    @FunctionalInterface
    public interface RequestWait {
        /** The disk of the process itself. */
        RequestWait DISK = () -> "its disk";

        /** Such as "node 3"; empty if this is over. Called rarely, by any thread, and does not block. */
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
