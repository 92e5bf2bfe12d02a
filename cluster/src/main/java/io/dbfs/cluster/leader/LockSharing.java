package io.dbfs.cluster.leader;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Remembers the files that several mounts have locked recently. Delegating them would only cause recalls. Thread-safe. */
final class LockSharing {
    /** Longer than a mount keeps an idle delegation, so that mounts that alternate more slowly need no recall either. */
    private static final long BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int FILES_MAX = 16_384;

    private final LongSupplier nanoClock;
    private final Cache<Long, Use> uses =
            Caffeine.newBuilder().maximumSize(FILES_MAX).executor(Runnable::run).build();

    private record Use(long holder, long atNanos, long sharedUntilNanos) {}

    LockSharing(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Records that a mount has requested or tested a lock. */
    void used(long inode, long holder) {
        long now = nanoClock.getAsLong();
        uses.asMap()
                .merge(
                        inode,
                        new Use(holder, now, now),
                        (last, ignored) -> new Use(
                                holder,
                                now,
                                last.holder() == holder ? last.sharedUntilNanos() : last.atNanos() + BACKOFF_NANOS));
    }

    /** Returns whether a mount other than the last one has used the file recently. */
    boolean isShared(long inode) {
        Use last = uses.getIfPresent(inode);
        return last != null && last.sharedUntilNanos() - nanoClock.getAsLong() > 0;
    }
}
