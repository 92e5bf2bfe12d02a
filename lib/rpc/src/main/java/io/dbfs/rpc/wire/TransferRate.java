package io.dbfs.rpc.wire;

/** Transfer rate of a frame or reply that the server has had to wait for. One thread writes; any thread reads. */
public final class TransferRate {
    /** The rate of a peer that nothing waits for. */
    public static final double IDLE = Double.POSITIVE_INFINITY;
    /** A shorter wait says little about a peer. */
    private static final long MEASUREMENT_NANOS_MIN = 1_000_000_000L;

    private volatile long sinceNanos;
    private volatile long bytes;
    private volatile long pausedAtNanos;
    /** The total of the transfer's earlier pauses. */
    private volatile long pausedNanos;

    /** The server starts to wait for the peer; the transfer lasts until {@link #end}. */
    public void begin(long nowNanos) {
        if (sinceNanos == 0) {
            bytes = 0;
            pausedNanos = 0;
            sinceNanos = nowNanos | 1;
        }
    }

    /** The server stops reading until {@link #resume}. That time does not count against the peer. */
    void pause(long nowNanos) {
        pausedAtNanos = nowNanos | 1;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // One thread writes.
    void resume(long nowNanos) {
        pausedNanos += nowNanos - pausedAtNanos;
        pausedAtNanos = 0;
    }

    /** The age of a paused transfer that began a second ago or earlier; 0 otherwise. */
    long pausedAgeNanos(long nowNanos) {
        long since = sinceNanos;
        long nanos = nowNanos - since;
        return since == 0 || pausedAtNanos == 0 || nanos < MEASUREMENT_NANOS_MIN ? 0 : nanos;
    }

    /** Counts transferred bytes. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // One thread writes.
    public void moved(long count) {
        if (sinceNanos != 0) {
            bytes += count;
        }
    }

    /** The frame or the reply is complete. */
    public void end() {
        if (sinceNanos != 0) {
            sinceNanos = 0;
        }
    }

    /** Bytes per nanosecond of a transfer that has taken a second or longer and is not paused; {@link #IDLE} otherwise. */
    public double perNano(long nowNanos) {
        if (pausedAtNanos != 0) {
            return IDLE;
        }
        long since = sinceNanos;
        long nanos = nowNanos - since - pausedNanos;
        return since == 0 || nanos < MEASUREMENT_NANOS_MIN ? IDLE : (double) bytes / nanos;
    }
}
