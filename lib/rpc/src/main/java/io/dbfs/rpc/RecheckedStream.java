package io.dbfs.rpc;

import io.dbfs.common.concurrent.DaemonThreads;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCall.Listener;
import io.grpc.ServerCallHandler;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A streaming call that repeats its authorization checks while it runs. When a check fails, the client receives the
 * refusal, no further message passes in either direction, and the service sees a cancelled call. Thread-safe.
 */
public final class RecheckedStream<Q, A> {
    private static final Logger LOG = LoggerFactory.getLogger(RecheckedStream.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int THREADS = 4;
    private static final Context.Key<List<Check>> CHECKS = Context.key("stream-checks");

    /** Separate timers keep checks that wait for another server from delaying those that do not. */
    private static final ScheduledThreadPoolExecutor LOCAL = timer("stream-checks", 1);

    private static final ScheduledThreadPoolExecutor BLOCKING = timer("blocking-stream-checks", THREADS);

    private final List<Check> checks = new CopyOnWriteArrayList<>();

    private final RefusableCall<Q, A> call;
    private volatile @Nullable Future<?> schedule;

    /** Decides whether a caller may continue. */
    @FunctionalInterface
    public interface Check {
        /** Returns the status that ends the call, or empty. If this throws, the call continues until the next check. */
        Optional<StatusRuntimeException> refusal();
    }

    private RecheckedStream(ServerCall<Q, A> call, Check check) {
        this.call = new RefusableCall<>(call);
        checks.add(check);
    }

    private static ScheduledThreadPoolExecutor timer(String name, int threads) {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(threads, DaemonThreads.factory(name));
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(1, TimeUnit.MINUTES);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /** Whether a call can outlast its first authorization. */
    static boolean isStream(ServerCall<?, ?> call) {
        return call.getMethodDescriptor().getType() != MethodType.UNARY;
    }

    /** Returns a handler that repeats a check, which must not block, during each streaming call. */
    public static <Q, A> ServerCallHandler<Q, A> handler(ServerCallHandler<Q, A> next, Check check) {
        return handler(next, check, LOCAL);
    }

    /** Returns a handler that repeats a check, which may block, during each streaming call. */
    public static <Q, A> ServerCallHandler<Q, A> blockingHandler(ServerCallHandler<Q, A> next, Check check) {
        return handler(next, check, BLOCKING);
    }

    private static <Q, A> ServerCallHandler<Q, A> handler(
            ServerCallHandler<Q, A> next, Check check, ScheduledThreadPoolExecutor timer) {
        return (call, headers) -> isStream(call)
                ? new RecheckedStream<>(call, check).start(headers, next, timer)
                : next.startCall(call, headers);
    }

    /** Adds a check to the innermost rechecked call that this thread serves. */
    public static void addToCurrent(Check check) {
        Objects.requireNonNull(CHECKS.get(), "not in a rechecked stream").add(check);
    }

    private Listener<Q> start(Metadata headers, ServerCallHandler<Q, A> next, ScheduledThreadPoolExecutor timer) {
        Listener<Q> service = Contexts.interceptCall(Context.current().withValue(CHECKS, checks), call, headers, next);
        schedule = timer.scheduleWithFixedDelay(
                this::check, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        return new SimpleForwardingServerCallListener<>(call.listener(service)) {
            @Override
            public void onCancel() {
                stopChecking();
                super.onCancel();
            }

            @Override
            public void onComplete() {
                stopChecking();
                super.onComplete();
            }
        };
    }

    private void stopChecking() {
        Objects.requireNonNull(schedule).cancel(false);
    }

    private void check() {
        for (Check check : checks) {
            try {
                check.refusal().ifPresent(call::refuse);
            } catch (RuntimeException e) {
                LOG.debug(
                        "a check of {} will be repeated: {}",
                        call.getMethodDescriptor().getFullMethodName(),
                        e.toString());
            }
        }
    }
}
