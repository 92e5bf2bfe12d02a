package io.dbfs.client.coherence;

import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * How long cached data is valid, in this mount and in the kernel.
 *
 * <p>While a group's invalidation stream is alive, data is valid until it is invalidated. The kernel may cache names
 * until the lease expires and attributes for at most a second; then it asks this mount, which answers from its cache.
 * The kernel's time is short because a notice to it can block behind a lock held by an operation that itself waits for
 * a server, and then could not invalidate in time when the stream breaks.
 *
 * <p>Without the stream, data is valid for the configured timeout, half of it here and half in the kernel. Thread-safe.
 */
public final class CacheValidity {
    private final LongSupplier nanoTime;
    private final long attributesNanos;
    private final long entriesNanos;
    private final InvalidationTable names;
    private final Function<ClusterId, InvalidationTable> clusters;

    /**
     *
     * @param clusters the invalidation table of each cluster
     */
    public CacheValidity(
            LongSupplier nanoTime,
            Duration attributes,
            Duration entries,
            InvalidationTable names,
            Function<ClusterId, InvalidationTable> clusters) {
        this.nanoTime = nanoTime;
        this.attributesNanos = attributes.toNanos();
        this.entriesNanos = entries.toNanos();
        this.names = names;
        this.clusters = clusters;
    }

    public long nowNanos() {
        return nanoTime.getAsLong();
    }

    /** The invalidation table of names and identities. */
    public InvalidationTable names() {
        return names;
    }

    /** The invalidation table of a cluster's files. */
    public InvalidationTable contents(ClusterId cluster) {
        return clusters.apply(cluster);
    }

    /** Whether a cached name is valid. */
    public boolean isEntryValid(InodeId parent, Name name, long stamp, long fetchedNanos) {
        return names.isEntryCurrent(stamp, parent, name) && isFresh(names, fetchedNanos, entriesNanos);
    }

    /** Whether a cached identity is valid. */
    public boolean isIdentityValid(InodeId inode, long stamp, long fetchedNanos) {
        return isValid(names, stamp, InvalidationTable.inodeKey(inode), fetchedNanos, attributesNanos);
    }

    /** Whether cached contents' attributes are valid. */
    public boolean areContentsValid(ClusterId home, InodeId inode, long stamp, long fetchedNanos) {
        return isValid(contents(home), stamp, InvalidationTable.inodeKey(inode), fetchedNanos, attributesNanos);
    }

    /** Whether a cached listing is valid. Listings are cached only while the stream is alive. */
    public boolean isListingValid(InodeId directory, long stamp) {
        return entriesNanos > 0 && names.isCurrent(stamp, InvalidationTable.listingKey(directory)) && names.isAlive();
    }

    /** Whether names are cached and the stream is alive. */
    public boolean keepsEntries() {
        return entriesNanos > 0 && names.isAlive();
    }

    /** Whether no other mount has changed names in the directory since the stamp. */
    public boolean areNamesComplete(InodeId directory, long stamp) {
        return names.isCurrent(stamp, InvalidationTable.namesKey(directory));
    }

    private boolean isValid(InvalidationTable table, long stamp, int key, long fetchedNanos, long validNanos) {
        return table.isCurrent(stamp, key) && isFresh(table, fetchedNanos, validNanos);
    }

    private boolean isFresh(InvalidationTable table, long fetchedNanos, long validNanos) {
        return validNanos > 0 && (table.isAlive() || nowNanos() - fetchedNanos < validNanos / 2);
    }

    /**
     * How long the kernel may cache a name that is valid now. Never longer than this mount's lease, because another
     * mount that changes the name waits until this mount has invalidated it or the lease has expired.
     */
    public long entryForKernelNanos() {
        return entriesNanos == 0 ? 0 : names.isAlive() ? names.leaseNanos() : entriesNanos / 2;
    }

    /** How long the kernel may cache attributes of this group that are valid now. */
    public long attributesForKernelNanos(InvalidationTable table) {
        return forKernelNanos(table, attributesNanos);
    }

    private static long forKernelNanos(InvalidationTable table, long validNanos) {
        if (validNanos == 0) {
            return 0;
        }
        return table.isAlive() ? table.kernelNanos() : validNanos / 2;
    }
}
