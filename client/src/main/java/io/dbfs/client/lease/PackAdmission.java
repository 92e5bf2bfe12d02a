package io.dbfs.client.lease;

import io.dbfs.common.ClusterId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides which clusters get packs. A pack that fails is stored inline, which is expensive, so a cluster must first have
 * stored an ordinary chunk. After a failure, that chunk must follow a backoff, because a slow link may pass every small
 * chunk and no pack. Thread-safe.
 */
final class PackAdmission {
    private static final long FIRST_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long BACKOFF_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    /** The backoff doubles if a pack fails within this time after the previous backoff. */
    private static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LongSupplier nanoTime;
    private final Set<ClusterId> admitted = new HashSet<>();
    private final Map<ClusterId, Backoff> backoffs = new HashMap<>();

    private record Backoff(long startNanos, long lengthNanos) {}

    PackAdmission(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized boolean admits(ClusterId cluster) {
        return admitted.contains(cluster);
    }

    synchronized void chunkStored(ClusterId cluster) {
        Backoff backoff = backoffs.get(cluster);
        if (backoff == null || nanoTime.getAsLong() - backoff.startNanos() >= backoff.lengthNanos()) {
            admitted.add(cluster);
        }
    }

    synchronized void failed(ClusterId cluster) {
        if (admitted.remove(cluster)) {
            long now = nanoTime.getAsLong();
            Backoff last = backoffs.get(cluster);
            long length = FIRST_BACKOFF_NANOS;
            if (last != null && now - last.startNanos() < last.lengthNanos() + RECOVERY_NANOS) {
                length = Math.min(2 * last.lengthNanos(), BACKOFF_NANOS_MAX);
            }
            backoffs.put(cluster, new Backoff(now, length));
        }
    }
}
