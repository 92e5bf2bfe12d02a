package io.dbfs.client.lock;

import io.dbfs.client.connection.LocksClient;
import io.dbfs.client.lock.LockKeeper.Round;
import io.dbfs.client.model.lock.LockNews;
import io.dbfs.client.model.lock.LockRenewal;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rounds of a {@link LockKeeper}: renews a cluster's lease and handles the grants and inquiries it returns. */
final class LockRenewals implements LockKeeper.Work {
    private static final Logger LOG = LoggerFactory.getLogger(LockRenewals.class);
    private static final Duration HOLD_MAX = Duration.ofSeconds(2);

    private static final Duration KEEP_PATIENCE = Duration.ofSeconds(4);

    private final ClusterLocks locks;
    private final LocksClient client;
    private final LongSupplier nanoTime;
    private final Executor workers;

    /** A renewal to send, and the end of the lease. */
    record Due(LockRenewal request, long validUntilNanos) {}

    LockRenewals(ClusterLocks locks, LocksClient client, LongSupplier nanoTime, Executor workers) {
        this.locks = locks;
        this.client = client;
        this.nanoTime = nanoTime;
        this.workers = workers;
    }

    /**
     * How long the cluster may hold a renewal until there is something to return. The reply has to arrive before the lease ends, and so has the
     * next one.
     *
     * @param left of the lease
     */
    static Duration hold(Duration left) {
        Duration half = left.isNegative() ? Duration.ZERO : left.dividedBy(2);
        return half.compareTo(HOLD_MAX) < 0 ? half : HOLD_MAX;
    }

    @Override
    public boolean isIdle() {
        return locks.isIdle();
    }

    @Override
    public boolean endIfIdle() {
        return locks.endIfIdle();
    }

    @Override
    public Round round() {
        locks.sendDeferred();
        long sent = nanoTime.getAsLong();
        Due renewal = locks.renewal(sent);
        if (renewal == null) {
            return Round.OVER;
        }
        LockRenewal request = renewal.request();
        if (sent - renewal.validUntilNanos() >= 0) {
            locks.expired(request.lease());
            return Round.OVER;
        }
        Duration left = Duration.ofNanos(renewal.validUntilNanos() - sent);
        return ask(request, sent, left.compareTo(KEEP_PATIENCE) < 0 ? left : KEEP_PATIENCE);
    }

    private Round ask(LockRenewal request, long sent, Duration patience) {
        try {
            LockNews news = client.keep(request, patience);
            locks.renewed(request.lease(), sent);
            locks.grant(news.grants());
            news.inquiries().forEach(inquiry -> workers.execute(() -> locks.settle(inquiry)));
            return Round.RENEWED;
        } catch (FsException e) {
            if (e.errno() == Errno.ESTALE) {
                locks.ended(request.lease());
                return Round.OVER;
            }
            if (e.errno() == Errno.EINTR) {
                // The mount is closing, and releases its locks.
                return Round.FAILED;
            }
            LOG.warn("renewing file locks failed; they are lost if this lasts for `lock_lease`: {}", e.getMessage());
            return Round.FAILED;
        }
    }
}
