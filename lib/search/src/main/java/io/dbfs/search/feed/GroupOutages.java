package io.dbfs.search.feed;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Distinguishes a group that is electing a leader from one that is down. Thread-safe. */
final class GroupOutages {
    /** Longer than an election, and shorter than a mount waits for an exact count. */
    private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** A group that has not been asked for this long may have recovered in the meantime. */
    private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Outage(long beganNanos, long seenNanos) {
        boolean isCurrent(long nowNanos) {
            return nowNanos - seenNanos < REMEMBERED_NANOS;
        }
    }

    private final Map<Integer, Outage> outages = new ConcurrentHashMap<>();

    void answered(int group) {
        outages.remove(group);
    }

    /** Records that a group has not answered between two moments. */
    void failed(int group, long askedNanos, long nowNanos) {
        outages.merge(
                group,
                new Outage(askedNanos, nowNanos),
                (known, latest) -> known.isCurrent(nowNanos) ? new Outage(known.beganNanos(), nowNanos) : latest);
    }

    /** Whether a group has been silent for longer than an election takes. */
    boolean isDown(int group, long nowNanos) {
        Outage outage = outages.get(group);
        return outage != null
                && outage.isCurrent(nowNanos)
                && outage.seenNanos() - outage.beganNanos() >= ELECTION_NANOS;
    }
}
