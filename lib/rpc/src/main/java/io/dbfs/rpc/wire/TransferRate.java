package io.dbfs.rpc.wire;

/** Transfer rate of a frame or reply that the server has had to wait for. One thread writes; any thread reads. */
public final class TransferRate {
    /** The rate of a peer that nothing waits for. */
    public static final double IDLE = Double.POSITIVE_INFINITY;
    /** A shorter wait says little about a peer. */
    private static final long JUDGED_AFTER_NANOS = 1_000_000_000L;

    private volatile long sinceNanos;
    private volatile long bytes;

    /** The server starts to wait for the peer; the transfer lasts until {@link #end}. */
    public void begin(long nowNanos) {
        if (sinceNanos == 0) {
            bytes = 0;
            sinceNanos = nowNanos | 1;
        }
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

    /** Bytes per nanosecond of a transfer that has taken a second or longer; {@link #IDLE} otherwise. */
    public double perNano(long nowNanos) {
        long since = sinceNanos;
        long nanos = nowNanos - since;
        return since == 0 || nanos < JUDGED_AFTER_NANOS ? IDLE : (double) bytes / nanos;
    }
}
