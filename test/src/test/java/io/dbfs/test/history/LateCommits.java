package io.dbfs.test.history;

import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.KeepLocksRequest;
import io.dbfs.test.harness.Await;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Delays some commits that were made under a lock until its lease has ended: the mount cannot renew it meanwhile. */
final class LateCommits extends MessageInterceptor {
    private static final int LATE_OF = 3;

    private final long delayNanos;
    private final boolean fenced;
    private final AtomicInteger commits = new AtomicInteger();
    private volatile long cutOffUntilNanos = System.nanoTime();

    /**
     * @param delay longer than the lease
     * @param fenced whether the commits carry the lease, as they should, so that the cluster refuses them
     */
    LateCommits(Duration delay, boolean fenced) {
        this.delayNanos = delay.toNanos();
        this.fenced = fenced;
    }

    @Override
    protected Object send(Object sent) {
        if (sent instanceof KeepLocksRequest) {
            // Losing only the replies would not do: the cluster would still extend the lease.
            Await.timePassesUntil(cutOffUntilNanos);
        }
        if (!(sent instanceof ContentsOperation operation) || !operation.hasFence()) {
            return sent;
        }
        if (commits.incrementAndGet() % LATE_OF == 0) {
            cutOffUntilNanos = System.nanoTime() + delayNanos;
            Await.timePassesUntil(cutOffUntilNanos);
        }
        return fenced ? operation : operation.toBuilder().clearFence().build();
    }
}
