package io.dbfs.client.operations;

import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.client.inode.LruCache;
import io.dbfs.client.model.EntryName;
import io.dbfs.common.InodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Caches the inodes that names refer to, and missing names, so that lookups after a listing need no request. Bounded;
 * thread-safe.
 */
final class EntryCache {
    /** About 65,000 names of 32 bytes. Limited by bytes, because names can be eight times as long. */
    private static final long BYTES_MAX = 16 << 20;
    /** Overhead of an entry: objects of the cache and of this class. */
    private static final int ENTRY_BYTES = 220;
    /** Limit of names per inode; older ones are dropped. */
    private static final int NAMES_OF_INODE_MAX = 16;

    private final LruCache<EntryName, CachedEntry> entries = new LruCache<>(BYTES_MAX, (entry, cached) -> bytes(entry));
    private final CacheValidity validity;
    /** Names that referred to an inode. */
    private final LruCache<InodeId, List<EntryName>> names = new LruCache<>(BYTES_MAX, (inode, keys) -> bytes(keys));

    private record CachedEntry(Target target, long stamp, long fetchedNanos) {}

    /** The inode of a name; {@code inode} is null if the name does not exist. */
    record Target(@Nullable InodeId inode) {
        static final Target MISSING = new Target(null);
    }

    EntryCache(CacheValidity validity) {
        this.validity = validity;
    }

    private static int bytes(List<EntryName> entries) {
        int bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += bytes(entries.get(i));
        }
        return bytes;
    }

    private static int bytes(EntryName entry) {
        return ENTRY_BYTES + entry.name().length();
    }

    /** The cached target of a name; null if it is not cached or no longer valid. */
    @Nullable
    Target get(EntryName entry) {
        CachedEntry cached = entries.get(entry);
        return cached != null
                        && validity.isEntryValid(entry.parent(), entry.name(), cached.stamp(), cached.fetchedNanos())
                ? cached.target()
                : null;
    }

    /** The inode that a name last referred to, however long ago; null if there was none or it is not cached. */
    @Nullable
    InodeId lastInode(EntryName entry) {
        CachedEntry cached = entries.get(entry);
        return cached == null ? null : cached.target().inode();
    }

    /** Whether a valid cached entry says that the name leads to this inode; null: that there is no such name. */
    boolean leadsTo(EntryName entry, @Nullable InodeId inode) {
        Target cached = get(entry);
        return cached != null && Objects.equals(cached.inode(), inode);
    }

    /** How long the kernel may cache that a name {@link #leadsTo} this, in nanoseconds; 0 if it does not. */
    long forKernelNanos(EntryName entry, @Nullable InodeId inode) {
        return leadsTo(entry, inode) ? validity.entryForKernelNanos() : 0;
    }

    /** Caches what the supernode returned to a request made at {@code stamp}. */
    void update(EntryName entry, Target target, long stamp) {
        CachedEntry latest = new CachedEntry(target, stamp, validity.nowNanos());
        entries.merge(entry, latest, (old, fresh) -> old.stamp() > stamp ? old : fresh);
        if (target.inode() != null) {
            names.merge(target.inode(), List.of(entry), (old, added) -> old.contains(entry) ? old : with(old, entry));
        }
    }

    private static List<EntryName> with(List<EntryName> cached, EntryName added) {
        int kept = Math.min(cached.size(), NAMES_OF_INODE_MAX - 1);
        List<EntryName> all = new ArrayList<>(kept + 1);
        all.addAll(cached.subList(cached.size() - kept, cached.size()));
        all.add(added);
        return all;
    }

    /** Cached names that referred to the inode. */
    List<EntryName> namesOf(InodeId inode) {
        List<EntryName> cached = names.get(inode);
        return cached == null ? List.of() : cached;
    }

    /** Caches the result of this mount's own change, requested at {@code stamp}. */
    void changed(EntryName entry, Target target, long stamp) {
        update(entry, target, validity.names().changedHere(stamp, entry.parent(), entry.name()));
    }

    /** Invalidates a name after a change with an unknown outcome, or because the cached target is wrong. */
    void invalidate(EntryName entry) {
        validity.names().changed(keyOf(entry));
        validity.names().changed(InvalidationTable.listingKey(entry.parent()));
    }

    private static int keyOf(EntryName entry) {
        return InvalidationTable.entryKey(entry.parent(), entry.name());
    }
}
