package io.dbfs.client.lock;

import io.dbfs.client.model.LockConflict;
import io.dbfs.common.FsException;
import io.dbfs.rpc.request.SlowWait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes the lock requests that have waited for long at one cluster, for the report of slow operations. */
final class SlowLockWaits {
    private static final Logger LOG = LoggerFactory.getLogger(SlowLockWaits.class);
    /** The maximum number of waiting requests whose lock holder is looked up in one check. */
    private static final int HOLDERS_ASKED_MAX = 10;

    private final LockLedger ledger;
    private final Delegations delegations;
    private final LongSupplier nanoTime;
    private final Executor workers;

    SlowLockWaits(LockLedger ledger, Delegations delegations, LongSupplier nanoTime, Executor workers) {
        this.ledger = ledger;
        this.delegations = delegations;
        this.nanoTime = nanoTime;
        this.workers = workers;
    }

    /**
     * Returns the requests that have waited for this long. Looks up the holders of their locks in the background, for
     * the next call.
     */
    List<SlowWait> slow(Duration limit) {
        long now = nanoTime.getAsLong();
        List<SlowWait> slow = new ArrayList<>();
        for (LockWait wait : ledger.waiting()) {
            SlowWait described = wait.describe(now);
            if (described.waiting().compareTo(limit) >= 0) {
                slow.add(described);
                if (slow.size() <= HOLDERS_ASKED_MAX) {
                    workers.execute(() -> findHolder(wait));
                }
            }
        }
        return slow;
    }

    private void findHolder(LockWait wait) {
        try {
            wait.heldBy(delegations.test(wait.owner(), wait.lock()).flatMap(LockConflict::holder));
        } catch (FsException e) {
            LOG.debug("who has the lock that {} waits for is not known: {}", wait.owner(), e.getMessage());
        }
    }
}
