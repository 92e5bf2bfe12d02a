package io.dbfs.services.client;

import io.dbfs.rpc.Overload;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.OptionalLong;

/** Bounds how often an upload or download begins again. Used by one thread. */
final class Attempts {
    /** Attempts without a byte more that arrives, once the time to look for a gateway is over. */
    private static final int STALLED_ATTEMPTS_MAX = 10;
    /** Refusals by full gateways in a row; they say when to come back, usually after a second. */
    private static final int REFUSALS_MAX = 600;

    private final Gateways gateways;
    private int stalledAttempts;
    private int refusals;
    private long progressNanos;

    Attempts(Gateways gateways) {
        this.gateways = gateways;
        progressNanos = gateways.nanoTime();
    }

    /** Something was copied. */
    void progressed() {
        stalledAttempts = 0;
        refusals = 0;
        progressNanos = gateways.nanoTime();
    }

    /**
     * Prepares the next attempt after this failure: at another gateway, or later.
     *
     * @throws StatusRuntimeException the failure, if there are to be no more
     */
    void failed(String gateway, StatusRuntimeException failure) {
        OptionalLong retryMillis = Overload.retryMillis(failure);
        if (retryMillis.isEmpty()) {
            repeated(failure);
        } else if (++refusals > REFUSALS_MAX) {
            throw failure;
        }
        gateways.failOverFrom(gateway, retryMillis.orElse(Gateways.PAUSE_MILLIS));
    }

    /** The same for an attempt at the same gateway, at once. */
    void repeated(StatusRuntimeException failure) {
        if (++stalledAttempts > STALLED_ATTEMPTS_MAX
                && gateways.nanoTime() - progressNanos > gateways.timeout().toNanos()) {
            throw failure;
        }
    }

    /** Whether a call failed because its gateway was lost or is full. One that stops cancels the calls that it cannot finish. */
    static boolean isLost(StatusRuntimeException failure) {
        Status.Code code = failure.getStatus().getCode();
        return code == Status.Code.UNAVAILABLE
                || code == Status.Code.DEADLINE_EXCEEDED
                || Overload.retryMillis(failure).isPresent()
                // Calls of an interrupted thread are cancelled here.
                || (code == Status.Code.CANCELLED && !Thread.currentThread().isInterrupted());
    }

    /** The POSIX reason, such as EBUSY; empty if no server has given one. */
    static String reason(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        String reason = trailers == null ? null : trailers.get(Overload.REASON);
        return reason == null ? "" : reason;
    }
}
