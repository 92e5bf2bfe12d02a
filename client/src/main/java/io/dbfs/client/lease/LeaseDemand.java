package io.dbfs.client.lease;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.client.model.Identity;
import io.dbfs.common.InodeId;
import io.dbfs.names.LeaseCommands;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides which leases are worth asking for: a grant costs a commit and a listing. Bounded; thread-safe. */
final class LeaseDemand {
    private static final int DIRECTORIES_MAX = 16_384;
    private static final int RUN_MIN = 3;

    /** A grant of this many entries takes about as long as a commit that has to ship the journal first. */
    static final int ENTRIES_PER_CHANGE = 256;

    private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A traversal of a large tree reaches a subdirectory long after its parent. */
    private static final long EXPECTED_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Cache<InodeId, Run> runs = Caffeine.newBuilder()
            .maximumSize(DIRECTORIES_MAX)
            .executor(Runnable::run)
            .build();
    private final LongSupplier nanoTime;
    private final long gapNanos;

    /** @param missing the number of further changes after which the lease is requested */
    private record Run(long missing, boolean refused, long untilNanos) {}

    LeaseDemand(LeaseOptions options) {
        nanoTime = options.nanoTime();
        gapNanos = options.shipDelay().toNanos() * LeaseOptions.IDLE_DELAYS;
    }

    /** Whether a directory with this many entries is leased without them. */
    static boolean needsPartial(long entries) {
        return entries > LeaseCommands.GRANTED_ENTRIES_MAX;
    }

    /** Records that the supernode has changed an entry of this directory for this mount. */
    void changed(Identity directory) {
        Run run = current(directory.inode());
        if (run == null || !run.refused()) {
            long granted = needsPartial(directory.sizeBytes()) ? 0 : directory.sizeBytes();
            long missing = run == null ? RUN_MIN + granted / ENTRIES_PER_CHANGE : run.missing();
            put(directory.inode(), missing - 1, /* refused= */ false, gapNanos);
        }
    }

    /**
     * Marks the lease to be requested at the first change, because this mount created the directory or holds its
     * parent's lease.
     */
    void expect(InodeId directory) {
        if (!wasRefused(directory)) {
            put(directory, 0, /* refused= */ false, EXPECTED_NANOS);
        }
    }

    void granted(InodeId lease) {
        runs.invalidate(lease);
    }

    void refused(InodeId lease) {
        put(lease, RUN_MIN, /* refused= */ true, REFUSED_NANOS);
    }

    boolean wants(InodeId directory) {
        Run run = current(directory);
        return run != null && run.missing() <= 0;
    }

    /** Returns whether the lease was refused recently, so that another request is pointless. */
    boolean wasRefused(InodeId lease) {
        Run run = current(lease);
        return run != null && run.refused();
    }

    private void put(InodeId lease, long missing, boolean refused, long forNanos) {
        runs.put(lease, new Run(missing, refused, nanoTime.getAsLong() + forNanos));
    }

    private @Nullable Run current(InodeId lease) {
        Run run = runs.getIfPresent(lease);
        return run != null && run.untilNanos() - nanoTime.getAsLong() > 0 ? run : null;
    }
}
