package io.dbfs.client.chunk;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits hedged requests to a share of all requests, with a small burst, because they would add load when everything is slow.
 * Thread-safe.
 */
public final class HedgeBudget {
    private static final int READS_PER_HEDGE = 10;
    private static final int HEDGES_SAVED_MAX = 5;

    private final int requestsPerHedge;
    private final int savedMax;
    private final AtomicInteger saved;

    /** Creates the budget for reads, which allows one hedged request in ten. */
    HedgeBudget() {
        this(READS_PER_HEDGE, HEDGES_SAVED_MAX);
    }

    /** {@code requestsPerHedge}: requests per hedged one. {@code hedgesSavedMax}: burst of hedged requests. */
    public HedgeBudget(int requestsPerHedge, int hedgesSavedMax) {
        this.requestsPerHedge = requestsPerHedge;
        this.savedMax = requestsPerHedge * hedgesSavedMax;
        this.saved = new AtomicInteger(savedMax);
    }

    /** Counts a new request. */
    public void earn() {
        saved.updateAndGet(requests -> Math.min(savedMax, requests + 1));
    }

    /** Takes a hedged request from the budget; false when the budget is spent. */
    public boolean spend() {
        return saved.getAndUpdate(requests -> requests >= requestsPerHedge ? requests - requestsPerHedge : requests)
                >= requestsPerHedge;
    }

    public boolean isSpent() {
        return saved.get() < requestsPerHedge;
    }
}
