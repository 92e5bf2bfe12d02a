package io.dbfs.client.inode;

import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.client.contents.ContentsCache;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Identity;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import io.dbfs.common.metrics.CacheCounts;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Caches attributes of inodes: identity from the supernode, contents from the home cluster, both valid as defined by {@link
 * CacheValidity}. A reply older than the cached value (by ctime or version) is ignored, so that a slow reply cannot undo a newer
 * one. If two replies differ but their order is unknown, the inode is invalidated, because a mount receives no invalidations for its
 * own changes. Bounded; thread-safe.
 */
public final class InodeCache implements ContentsCache {
    private static final long INODES_MAX = 65_536;
    /** Cache timeout of a new file's empty contents: its cluster does not send this mount invalidations for it yet. */
    private static final long UNSUBSCRIBED_VALID_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    private final LruCache<InodeId, CachedInode> inodes = new LruCache<>(INODES_MAX, (inode, cached) -> 1);
    private final CacheValidity validity;
    private volatile long lossStamp;
    private final CacheCounts counts = new CacheCounts();

    /** @param indexed see {@link #updateFromIndex} */
    private record CachedInode(
            Identity identity,
            long stamp,
            long fetchedNanos,
            boolean indexed,
            @Nullable Contents contents) {
        CachedInode with(Contents received) {
            return new CachedInode(identity, stamp, fetchedNanos, indexed, received);
        }
    }

    /**
     *
     * @param subscribed whether the cluster sends this mount an invalidation when they change
     */
    private record Contents(ContentsAttributes attributes, long stamp, long fetchedNanos, boolean subscribed) {}

    public InodeCache(CacheValidity validity) {
        this.validity = validity;
    }

    /** Returns the hit and miss counts for identities. */
    public CacheCounts counts() {
        return counts;
    }

    /** Version stamp: take it before a request to the supernode, and pass it with the reply. */
    public long stamp() {
        return validity.names().stamp();
    }

    @Override
    public long stamp(ClusterId cluster) {
        return validity.contents(cluster).stamp();
    }

    /** The identity; null when it is not cached or no longer valid. */
    @Nullable
    Identity identity(InodeId inode) {
        CachedInode cached = inodes.get(inode);
        return counts.found(cached != null && isIdentityValid(inode, cached) ? cached.identity() : null);
    }

    /** As {@link #identity}, and also an identity from the index, for the permission check that follows its request. */
    @Nullable
    Identity identityOrIndexed(InodeId inode) {
        CachedInode cached = inodes.get(inode);
        return cached != null && validity.isIdentityValid(inode, cached.stamp(), cached.fetchedNanos())
                ? cached.identity()
                : null;
    }

    /** Whether the identity was invalidated since it was requested. */
    boolean isInvalidated(InodeId inode) {
        CachedInode cached = inodes.get(inode);
        return cached != null && !validity.names().isCurrent(cached.stamp(), InvalidationTable.inodeKey(inode));
    }

    /** The identity of any age; good for what never changes, such as type and home cluster. */
    @Nullable
    public Identity oldIdentity(InodeId inode) {
        CachedInode cached = inodes.get(inode);
        return cached == null ? null : cached.identity();
    }

    /** The contents' attributes; null when they are not cached or no longer valid. */
    @Nullable
    ContentsAttributes contents(InodeId inode) {
        CachedInode cached = inodes.get(inode);
        Contents contents = cached == null ? null : cached.contents();
        return cached != null && contents != null && areContentsValid(inode, cached, contents)
                ? contents.attributes()
                : null;
    }

    /** The contents' attributes, if no other mount can have changed them, so that an open may use them; otherwise null. */
    @Nullable
    ContentsAttributes certainContents(InodeId inode) {
        CachedInode cached = inodes.get(inode);
        Contents contents = cached == null ? null : cached.contents();
        return cached != null
                        && contents != null
                        && contents.subscribed()
                        && areContentsValid(inode, cached, contents)
                        && validity.contents(cached.identity().home()).isAlive()
                ? contents.attributes()
                : null;
    }

    /** How long the kernel may cache the attributes, in nanoseconds; 0 when some are no longer valid here. */
    long forKernelNanos(InodeId inode) {
        CachedInode cached = inodes.get(inode);
        if (cached == null || !isIdentityValid(inode, cached)) {
            return 0;
        }
        long nanos = validity.attributesForKernelNanos(validity.names());
        if (!cached.identity().hasContents()) {
            return nanos;
        }
        Contents contents = cached.contents();
        if (contents == null || !areContentsValid(inode, cached, contents)) {
            return 0;
        }
        long contentsNanos = validity.attributesForKernelNanos(
                validity.contents(cached.identity().home()));
        return Math.min(
                nanos, contents.subscribed() ? contentsNanos : Math.min(UNSUBSCRIBED_VALID_NANOS, contentsNanos));
    }

    private boolean isIdentityValid(InodeId inode, CachedInode cached) {
        return !cached.indexed() && validity.isIdentityValid(inode, cached.stamp(), cached.fetchedNanos());
    }

    private boolean areContentsValid(InodeId inode, CachedInode cached, Contents contents) {
        return cached.identity().hasContents()
                && validity.areContentsValid(cached.identity().home(), inode, contents.stamp(), contents.fetchedNanos())
                && (contents.subscribed() || validity.nowNanos() - contents.fetchedNanos() < UNSUBSCRIBED_VALID_NANOS);
    }

    /** Caches what the supernode returned to a request made at {@code stamp}. Returns the newest identity. */
    Identity update(Identity received, long stamp) {
        return update(received, stamp, /* indexed= */ false);
    }

    /**
     * As {@link #update(Identity, long)}, for a reply of the index of names. Such a request neither recalls leases nor subscribes to
     * changes, so {@link #identity} does not return its result.
     */
    Identity updateFromIndex(Identity received, long stamp) {
        return update(received, stamp, /* indexed= */ true);
    }

    private Identity update(Identity received, long stamp, boolean indexed) {
        long now = validity.nowNanos();
        CachedInode cached =
                inodes.merge(received.inode(), new CachedInode(received, stamp, now, indexed, null), (old, fresh) -> {
                    // Successive commands can have the same time, because the time of the log does not go back.
                    if (!indexed && received.compareAge(old.identity()) == 0 && received.differsFrom(old.identity())) {
                        validity.names().changed(InvalidationTable.inodeKey(received.inode()));
                    }
                    return isOlder(received, stamp, old) || (indexed && isAsGood(old, received))
                            ? old
                            : new CachedInode(received, stamp, now, indexed, old.contents());
                });
        return cached.identity();
    }

    private boolean isAsGood(CachedInode old, Identity received) {
        return isIdentityValid(received.inode(), old) && received.compareAge(old.identity()) == 0;
    }

    private boolean isOlder(Identity received, long stamp, CachedInode old) {
        long loss = lossStamp;
        if ((stamp < loss) != (old.stamp() < loss)) {
            return stamp < loss;
        }
        int age = received.compareAge(old.identity());
        return age < 0 || (age == 0 && old.stamp() > stamp);
    }

    /** Caches what the home cluster returned to a request made at {@code stamp}. Ignored when the inode is not cached. */
    @Override
    public void update(ContentsAttributes received, long stamp) {
        update(new Contents(received, stamp, validity.nowNanos(), /* subscribed= */ true));
    }

    /** Caches empty contents for a file that was just created. */
    void isNew(Identity identity) {
        ContentsAttributes empty = ContentsAttributes.none(identity.inode());
        long stamp = stamp(identity.home());
        update(new Contents(empty, stamp, validity.nowNanos(), /* subscribed= */ false));
    }

    private void update(Contents received) {
        inodes.update(received.attributes().inode(), cached -> {
            Contents old = cached.contents();
            if (old != null && cached.identity().hasContents() && areUnordered(received, old)) {
                validity.contents(cached.identity().home())
                        .changed(InvalidationTable.inodeKey(cached.identity().inode()));
            }
            return old != null && isOlder(received, old) ? cached : cached.with(received);
        });
    }

    /** Times and flags change without a new version. The ctime alone does not order them, because a clock can be corrected. */
    private static boolean areUnordered(Contents received, Contents old) {
        ContentsAttributes before = old.attributes();
        ContentsAttributes now = received.attributes();
        boolean differs = before.mtimeNanos() != now.mtimeNanos()
                || before.ctimeNanos() != now.ctimeNanos()
                || !before.flags().equals(now.flags());
        boolean isLater = now.ctimeNanos() > before.ctimeNanos() && received.stamp() >= old.stamp();
        return before.version() == now.version() && differs && !isLater;
    }

    private static boolean isOlder(Contents received, Contents old) {
        long before = old.attributes().version();
        long now = received.attributes().version();
        return before > now || (before == now && old.stamp() > received.stamp());
    }

    /** Changes of this mount were lost: invalidates all names and identities, and lets later replies replace them despite an older ctime. */
    public void changesLost() {
        validity.names().everythingChanged();
        lossStamp = stamp();
    }

    /** Drops the inode. */
    public void forget(InodeId inode) {
        inodes.remove(inode);
    }

    long nowNanos() {
        return validity.nowNanos();
    }
}
