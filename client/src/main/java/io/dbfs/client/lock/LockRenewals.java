package io.dbfs.client.lock;

import io.dbfs.client.connection.LocksClient;
import io.dbfs.client.lock.LockRenewer.Round;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockRenewal;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rounds of a {@link LockRenewer}: renews a cluster's lease and handles the grants and inquiries it returns. */
final class LockRenewals implements LockRenewer.Work {
    private static final Logger LOG = LoggerFactory.getLogger(LockRenewals.class);

    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(4);

    private final LockLedger ledger;
    private final Delegations delegations;
    private final LocksClient client;
    private final DeferredReleases deferred;
    private final Runnable onExpired;
    private final Consumer<InodeId> settle;
    private final LongSupplier nanoTime;
    private final Executor workers;

    LockRenewals(
            LockLedger ledger,
            Delegations delegations,
            LocksClient client,
            DeferredReleases deferred,
            Runnable onExpired,
            Consumer<InodeId> settle,
            LongSupplier nanoTime,
            Executor workers) {
        this.ledger = ledger;
        this.delegations = delegations;
        this.deferred = deferred;
        this.onExpired = onExpired;
        this.settle = settle;
        this.client = client;
        this.nanoTime = nanoTime;
        this.workers = workers;
    }

    @Override
    public boolean isIdle() {
        return hasNothingToSend() && ledger.isIdle();
    }

    @Override
    public boolean endIfIdle() {
        return hasNothingToSend() && ledger.endIfIdle();
    }

    private boolean hasNothingToSend() {
        return deferred.isEmpty() && delegations.isEmpty();
    }

    @Override
    public Round round() {
        deferred.startSending();
        delegations.returnIdle();
        long sent = nanoTime.getAsLong();
        LockLedger.Due renewal = ledger.renewal(sent);
        if (renewal == null) {
            return hasNothingToSend() ? Round.OVER : Round.FAILED;
        }
        // Renewals continue after the lease has expired here, because only the cluster can end it.
        Round round = ask(renewal.request().without(delegations::isQueuedHere), sent, RENEWAL_TIMEOUT);
        if (round == Round.FAILED && nanoTime.getAsLong() - renewal.validUntilNanos() >= 0) {
            onExpired.run();
        }
        return round;
    }

    /** Renews the lease without waiting for news, to learn whether it still exists. */
    void renewNow() {
        long lease = ledger.leaseNumber();
        if (lease != 0) {
            var _ = ask(
                    new LockRenewal(ledger.holder(), lease, List.of(), Duration.ofMillis(1)),
                    nanoTime.getAsLong(),
                    RENEWAL_TIMEOUT);
        }
    }

    private Round ask(LockRenewal request, long sent, Duration timeout) {
        try {
            LockEvents news = client.keep(request, timeout);
            ledger.renewed(request.lease(), sent);
            ledger.grant(news.grants());
            if (news.recallsAll()) {
                delegations.recallAll();
            }
            news.inquiries().forEach(inquiry -> answer(inquiry, request.lease()));
            return Round.RENEWED;
        } catch (FsException e) {
            if (e.errno() == Errno.ESTALE) {
                ledger.ended(request.lease());
                return Round.OVER;
            }
            if (e.errno() == Errno.EINTR) {
                // The mount is closing, and releases its locks.
                return Round.FAILED;
            }
            LOG.warn("renewing file locks failed; they can be lost if this lasts for `lock_lease`: {}", e.getMessage());
            return Round.FAILED;
        }
    }

    private void answer(LockEvents.Inquiry inquiry, long lease) {
        if (inquiry.delegation() == 0) {
            workers.execute(() -> settle(inquiry));
        } else {
            delegations.recall(inquiry.inode(), inquiry.delegation(), lease, () -> settle.accept(inquiry.inode()));
        }
    }

    /** Answers a cluster that asks, because of another mount's request, whether locks of this mount are no longer needed. */
    private void settle(LockEvents.Inquiry inquiry) {
        settle.accept(inquiry.inode());
        deferred.sendReadyBefore(inquiry.inode(), () -> confirm(inquiry));
    }

    private void confirm(LockEvents.Inquiry inquiry) {
        try {
            client.settled(ledger.holder(), inquiry.id());
        } catch (FsException e) {
            LOG.debug("reply to inquiry {} failed: {}", inquiry.id(), e.getMessage());
        }
    }
}
