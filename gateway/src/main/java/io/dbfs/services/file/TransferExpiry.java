package io.dbfs.services.file;

import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides when an unfinished transfer has expired. Its timestamps and this host's clock may be wrong in either direction, so the
 * periodic scans also count how long they have seen it unchanged. Used by one thread.
 */
final class TransferExpiry {
    /** The time in which a wrong clock is expected to be corrected. */
    private static final Duration GRACE = Duration.ofHours(1);

    private final Duration lifetime;
    private Map<InodeId, Idle> previous = Map.of();
    private Map<InodeId, Idle> current = new HashMap<>();

    private record Idle(long mtimeNanos, Duration observed) {}

    TransferExpiry(Duration lifetime) {
        this.lifetime = lifetime;
    }

    /** Begins a scan, and forgets the transfers that the last one has not found. */
    void nextScan() {
        previous = current;
        current = new HashMap<>();
    }

    /** To be asked once per scan for each transfer. */
    boolean hasExpired(Attributes file, long wallNanos, Duration sinceLastScan) {
        Idle before = previous.get(file.inode());
        Duration observed = before != null && before.mtimeNanos() == file.mtimeNanos()
                ? before.observed().plus(sinceLastScan)
                : Duration.ZERO;
        current.put(file.inode(), new Idle(file.mtimeNanos(), observed));
        boolean looksOld = Math.max(file.mtimeNanos(), file.birthNanos()) < wallNanos - lifetime.toNanos();
        return observed.compareTo(lifetime) >= 0 || (looksOld && observed.compareTo(GRACE) >= 0);
    }
}
