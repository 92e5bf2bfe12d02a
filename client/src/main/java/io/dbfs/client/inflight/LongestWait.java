package io.dbfs.client.inflight;

import org.jspecify.annotations.Nullable;

/** Tracks the longest wait of an operation. Only the operation's thread uses it. */
final class LongestWait {
    private long beganNanos;
    private @Nullable Object current;
    private @Nullable String currentAddress;
    private long nanos;
    private @Nullable Object longest;
    private @Nullable String longestAddress;

    /** Resets the state for a new operation. */
    void clear() {
        current = null;
        longest = null;
        nanos = 0;
    }

    /** Records the start of a wait; see {@link ThreadOperation#waitFor}. */
    void begin(Object whom, @Nullable String where, long nowNanos) {
        end(nowNanos);
        current = whom;
        currentAddress = where;
        beganNanos = nowNanos;
    }

    /** Records the end of the current wait, if there is one. */
    void end(long nowNanos) {
        if (current != null && nowNanos - beganNanos >= nanos) {
            nanos = nowNanos - beganNanos;
            longest = current;
            longestAddress = currentAddress;
        }
        current = null;
    }

    long nanos() {
        return nanos;
    }

    /** Returns a text such as "cluster at 10.0.0.2:7500", or an empty one if the operation has not waited. */
    String describe() {
        return describe(longest, longestAddress);
    }

    static String describe(@Nullable Object whom, @Nullable String where) {
        return whom == null ? "" : where == null ? whom.toString() : whom + " at " + where;
    }
}
