package io.dbfs.client.inflight;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.model.SessionRenewal.ProfilingRequest;
import io.dbfs.rpc.request.OperationsReport.ProfileResult;
import io.dbfs.rpc.request.OperationsReport.ProfileResult.MeasuredOperation;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/** Collects the 50 slowest operations of a mount for a requested period. Thread-safe. */
final class OperationProfile {
    static final int OPERATIONS_MAX = 50;

    private final ProfilingRequest order;
    private final long beganNanos;

    @GuardedBy("this")
    private final PriorityQueue<MeasuredOperation> slowest =
            new PriorityQueue<>(Comparator.comparing(MeasuredOperation::duration));
    /** An operation must take longer than this to be among the slowest. */
    private volatile long fastNanos = -1;

    OperationProfile(ProfilingRequest order, long nowNanos) {
        this.order = order;
        this.beganNanos = nowNanos;
    }

    long id() {
        return order.id();
    }

    private boolean isOver(long nowNanos) {
        return nowNanos - beganNanos >= order.duration().toNanos();
    }

    /** Records an operation that has just finished. */
    void add(String operation, long inode, long tookNanos, long nowNanos, LongestWait wait) {
        if (tookNanos > fastNanos && !isOver(nowNanos)) {
            keep(new MeasuredOperation(
                    operation, inode, Duration.ofNanos(tookNanos), wait.describe(), Duration.ofNanos(wait.nanos())));
        }
    }

    private synchronized void keep(MeasuredOperation operation) {
        slowest.add(operation);
        if (slowest.size() > OPERATIONS_MAX) {
            slowest.remove();
        }
        if (slowest.size() == OPERATIONS_MAX) {
            fastNanos = slowest.element().duration().toNanos();
        }
    }

    synchronized ProfileResult result(long nowNanos) {
        return new ProfileResult(
                order.id(),
                isOver(nowNanos),
                slowest.stream()
                        .sorted(Comparator.comparing(MeasuredOperation::duration)
                                .reversed())
                        .toList());
    }
}
