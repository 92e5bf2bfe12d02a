package io.dbfs.client.contents;

import io.dbfs.client.chunk.HedgeBudget;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Stall timeout of uploads, after which a chunk is written to other nodes. Short, so that a stopped node or hung disk does not
 * block programs for long. Longer than recent uploads took, doubled with each attempt, and longer when the budget of repeated
 * uploads is spent, because repeating them would only slow down an overloaded cluster. Thread-safe.
 */
public final class StallPolicy {
    /** Minimum timeout. A healthy node of an idle cluster replies within milliseconds. */
    private static final long SHORT_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_000);
    /** The minimum timeout when the budget is spent. */
    private static final long LONG_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long LIMIT_MAX_NANOS = TimeUnit.SECONDS.toNanos(14);
    /** Timeout as a multiple of the slowest recent upload. */
    private static final int SLOWEST_FACTOR = 3;
    /** Decay of the slowest recent upload with each new one. */
    private static final double DECAY = 0.9;
    /** Random share added to timeouts, so that many writers do not switch nodes at the same time. */
    private static final double JITTER = 0.2;
    /** Stored chunks per repeated upload, and the burst of repeated uploads. */
    private static final int CHUNKS_PER_HEDGE = 10;

    private static final int HEDGES_SAVED_MAX = 32;

    private final HedgeBudget budget = new HedgeBudget(CHUNKS_PER_HEDGE, HEDGES_SAVED_MAX);
    private final RandomGenerator random;
    private final Duration minUploadTimeout;
    private long slowestNanos;

    public StallPolicy(RandomGenerator random, Duration minUploadTimeout) {
        this.random = random;
        this.minUploadTimeout = minUploadTimeout;
    }

    /** Returns the {@link #limit} of an upload. */
    Duration uploadLimit(int attempt) {
        Duration limit = limit(attempt);
        return limit.compareTo(minUploadTimeout) < 0 ? minUploadTimeout : limit;
    }

    /** Stall timeout of an attempt, counted from 0. */
    public synchronized Duration limit(int attempt) {
        long least = budget.isSpent() ? LONG_TIMEOUT_NANOS : SHORT_TIMEOUT_NANOS;
        long usual = Math.max(least, slowestNanos * SLOWEST_FACTOR);
        double jittered = usual * (1 + JITTER * random.nextDouble());
        return Duration.ofNanos((long) Math.min((double) LIMIT_MAX_NANOS, jittered * (1L << Math.min(attempt, 10))));
    }

    /** Records how long a chunk took to be stored after its last byte was sent. */
    synchronized void stored(long nanos) {
        slowestNanos = Math.max(nanos, (long) (slowestNanos * DECAY));
        budget.earn();
    }

    /** Takes a repeated upload from the budget; false if the budget is spent. */
    public boolean spend() {
        return budget.spend();
    }

    /** A node that did not reply for this long counts as stopped, whatever the budget. */
    public static long stoppedAfterNanos() {
        return LONG_TIMEOUT_NANOS;
    }
}
