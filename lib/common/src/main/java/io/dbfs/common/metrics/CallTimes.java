package io.dbfs.common.metrics;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Records the latency and failures of calls by name. The set of names must be small. Thread-safe. */
public final class CallTimes {
    private final ConcurrentMap<String, Call> calls = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    /** @param nanoTime a monotonic clock */
    public CallTimes(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** All calls of one name. Thread-safe. */
    public final class Call {
        private final LatencyHistogram times = new LatencyHistogram();
        private final ConcurrentMap<String, LongAdder> failures = new ConcurrentHashMap<>();

        private Call() {}

        /**
         * Records a completed call.
         *
         * @param beganNanos from {@link #now}
         * @param failure as for {@link #took}
         */
        public void ended(long beganNanos, @Nullable String failure) {
            took(now() - beganNanos, failure);
        }

        /**
         * Records the duration of a call.
         *
         * @param failure a constant that names its kind, such as {@code EIO}; null after a success
         */
        public void took(long nanos, @Nullable String failure) {
            times.record(nanos);
            if (failure != null) {
                LongAdder count = failures.get(failure);
                if (count == null) {
                    count = failures.computeIfAbsent(failure, ignored -> new LongAdder());
                }
                count.increment();
            }
        }
    }

    /** The time when a call begins. */
    public long now() {
        return nanoTime.getAsLong();
    }

    /** The calls of this name. */
    public Call of(String name) {
        Call call = calls.get(name);
        return call == null ? calls.computeIfAbsent(name, ignored -> new Call()) : call;
    }

    /**
     * Registers {@code PREFIX_seconds}, a histogram, and {@code PREFIX_errors_total}.
     *
     * @param what is measured, such as "calls of other processes"
     * @param label has the call's name
     */
    public void describe(Metrics metrics, String prefix, String what, String label) {
        metrics.histograms(
                prefix + "_seconds",
                "Duration of " + what + ".",
                values -> calls.forEach((name, call) -> {
                    // Calls that were never made are omitted, because they would dominate the output.
                    if (call.times.count() > 0) {
                        values.add(call.times, label, name);
                    }
                }));
        metrics.counters(
                prefix + "_errors_total",
                "Failed " + what + ", by reason.",
                values -> calls.forEach((name, call) -> call.failures.forEach(
                        (reason, count) -> values.add(count.sum(), label, name, "error", reason))));
    }
}
