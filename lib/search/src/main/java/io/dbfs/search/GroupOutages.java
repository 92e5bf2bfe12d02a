package io.dbfs.search;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Distinguishes a group that is electing a leader from one that is down. Thread-safe. */
final class GroupOutages {
    /** Longer than an election, and shorter than a mount waits for an exact count. */
    private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** Failures that are further apart may belong to different elections. */
    private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A group that has not been asked for this long may have recovered in the meantime. */
    private static final long DOWN_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * @param failedNanos when the last request failed
     * @param seenNanos when its caller had also finished with the other groups, and could have asked again
     */
    private record Outage(long beganNanos, long failedNanos, long seenNanos) {
        boolean isDown(long nowNanos) {
            return failedNanos - beganNanos >= ELECTION_NANOS && nowNanos - seenNanos < DOWN_NANOS;
        }
    }

    @GuardedBy("this")
    private final Map<Integer, Outage> outages = new HashMap<>();

    @GuardedBy("this")
    private final Map<Integer, Long> answeredNanos = new HashMap<>();

    synchronized void answered(int group, long nowNanos) {
        outages.remove(group);
        answeredNanos.put(group, nowNanos);
    }

    /** Records that a request has failed, unless the group has answered another one since it was sent. */
    synchronized void failed(int group, long askedNanos, long failedNanos, long nowNanos) {
        if (answeredNanos.getOrDefault(group, askedNanos) - askedNanos > 0) {
            return;
        }
        Outage known = outages.get(group);
        boolean continues = known != null && (askedNanos - known.seenNanos() < GAP_NANOS || known.isDown(askedNanos));
        outages.put(
                group, new Outage(known != null && continues ? known.beganNanos() : askedNanos, failedNanos, nowNanos));
    }

    /** Whether a group has been unreachable for longer than an election takes. */
    synchronized boolean isDown(int group, long nowNanos) {
        Outage outage = outages.get(group);
        return outage != null && outage.isDown(nowNanos);
    }

    /** Whether the last request to a group has failed within the last seconds. */
    synchronized boolean hasJustFailed(int group, long nowNanos) {
        Outage outage = outages.get(group);
        return outage != null && nowNanos - outage.seenNanos() < RECENT_NANOS;
    }
}
