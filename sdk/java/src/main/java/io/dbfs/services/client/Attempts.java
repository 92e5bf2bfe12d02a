package io.dbfs.services.client;

import io.dbfs.rpc.Overload;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.OptionalLong;

/** Limits the retries of an upload or download. Used by one thread. */
final class Attempts {
    /** The maximum number of attempts without progress, once the timeout for finding a gateway has elapsed. */
    private static final int STALLED_ATTEMPTS_MAX = 10;
    /**
     * The maximum number of consecutive refusals by overloaded gateways. Each specifies a retry delay, usually one
     * second.
     */
    private static final int REFUSALS_MAX = 600;

    private final Gateways gateways;
    private int stalledAttempts;
    private int refusals;
    private long progressNanos;

    Attempts(Gateways gateways) {
        this.gateways = gateways;
        progressNanos = gateways.nanoTime();
    }

    /** Records that the transfer has made progress. */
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

    /** Prepares an immediate retry at the same gateway, or throws the failure if no attempts remain. */
    void repeated(StatusRuntimeException failure) {
        if (++stalledAttempts > STALLED_ATTEMPTS_MAX
                && gateways.nanoTime() - progressNanos > gateways.timeout().toNanos()) {
            throw failure;
        }
    }

    /**
     * Whether a call failed because its gateway was lost or is overloaded. A stopping gateway cancels the calls that it
     * cannot finish.
     */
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
