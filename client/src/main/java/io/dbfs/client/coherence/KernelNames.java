package io.dbfs.client.coherence;

import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.support.invalidation.CacheLeaseTimes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

/**
 * Tracks, per directory, how long the kernel may use cached names, which names were renamed by this mount, and whether other
 * mounts change names there. Directories that share a slot cost requests but never stale names. Thread-safe and lock-free.
 */
final class KernelNames {
    /** How long a directory counts as shared after a change by another mount. */
    static final long SHARED_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** The kernel counts in ticks of up to 10 ms, starting when it receives the reply. */
    static final long TICKS_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /**
     * After so many changes without a use, a directory is unused. Each change costs about as much as a lookup, and using the directory
     * again costs a few lookups.
     */
    static final int UNUSED_CHANGES = 32;

    private static final int SLOT_BITS = 14;
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final LongSupplier nanoTime;
    private final long startNanos;
    /** Nanoseconds since the start, per slot. */
    private final AtomicLongArray cachedUntil = new AtomicLongArray(1 << SLOT_BITS);

    /** Changes by other mounts since a name of the directory was returned to the kernel. */
    private final AtomicIntegerArray changesUnused = new AtomicIntegerArray(1 << SLOT_BITS);

    private final AtomicLongArray sharedUntil = new AtomicLongArray(1 << SLOT_BITS);
    private final AtomicLongArray movedUntil = new AtomicLongArray(InvalidationTable.SLOTS);

    KernelNames(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    private static int slot(InodeId directory) {
        return (int) ((directory.value() * SPREAD) >>> (Long.SIZE - SLOT_BITS));
    }

    private long now() {
        return nanoTime.getAsLong() - startNanos;
    }

    /**
     * Records that the kernel may cache a name of the directory for this long.
     *
     * @return whether this extends the time for the directory
     */
    boolean extend(InodeId directory, long nanos) {
        // Rounded, so that not every reply writes to the slot.
        long end = (now() + nanos) / TICKS_NANOS * TICKS_NANOS + 2 * TICKS_NANOS;
        return cachedUntil.getAndAccumulate(slot(directory), end, Math::max) < end;
    }

    /** How much longer the kernel may use cached names of the directory; 0 when it has none. */
    long leftNanos(InodeId directory) {
        long left = cachedUntil.get(slot(directory)) - now();
        // The server does not wait longer for this mount.
        return Math.max(0, Math.min(left, CacheLeaseTimes.LEASE_AT_LEADER.toNanos()));
    }

    /** Records a rename by this mount: the kernel's cache entry moves along with its remaining time. */
    void moves(InodeId from, Name name, InodeId to) {
        cachedUntil.accumulateAndGet(slot(to), cachedUntil.get(slot(from)), Math::max);
        movedUntil.set(InvalidationTable.entryKey(from, name), now() + CacheLeaseTimes.LEASE_AT_LEADER.toNanos());
    }

    /** Whether this name was renamed recently, so that the kernel may have its cached entry under another name. */
    boolean hasMoved(InodeId directory, Name name) {
        return now() < movedUntil.get(InvalidationTable.entryKey(directory, name));
    }

    /**
     * Records a change by another mount.
     *
     * @return whether another {@link #UNUSED_CHANGES} changes have occurred since a local program used a name in the
     *     directory
     */
    boolean changedElsewhere(InodeId directory) {
        int slot = slot(directory);
        sharedUntil.set(slot, now() + SHARED_NANOS);
        return changesUnused.incrementAndGet(slot) % UNUSED_CHANGES == 0;
    }

    /** Records that a local program uses a name in the directory. */
    void used(InodeId directory) {
        int slot = slot(directory);
        if (changesUnused.get(slot) != 0) {
            changesUnused.set(slot, 0);
        }
    }

    /** Whether another mount changed names in the directory recently. */
    boolean isShared(InodeId directory) {
        return now() < sharedUntil.get(slot(directory));
    }
}
