package io.dbfs.client.operations;

import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.NameNotices;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.metrics.CacheCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All namespace caches of this mount: entries, complete directories, listings and identities. Each command must pass through
 * {@link #begin} and then {@link #apply} or {@link #failed}, which update all of them, so that none becomes stale. Thread-safe;
 * only {@link #target} blocks.
 */
public final class NameCaches {
    private final CacheValidity validity;
    private final AttributeService attributes;
    private final NameNotices kernel;
    private final EntryCache entries;
    private final DirectoryCompletenessCache complete;
    private final Listings listings;
    private final CacheCounts counts = new CacheCounts();

    public NameCaches(NamesClient names, CacheValidity validity, AttributeService attributes, NameNotices kernel) {
        this.validity = validity;
        this.kernel = kernel;
        this.attributes = attributes;
        this.entries = new EntryCache(validity);
        this.complete = new DirectoryCompletenessCache(names, validity);
        this.listings = new Listings(validity);
    }

    /** Returns the hit and miss counts for names. */
    public CacheCounts counts() {
        return counts;
    }

    long nowNanos() {
        return validity.nowNanos();
    }

    /** Whether a listing that is fetched now will be cached. */
    boolean keepsListings() {
        return validity.keepsEntries();
    }

    /** Version stamp: take it before a request, and pass it with the reply. */
    long stamp() {
        return validity.names().stamp();
    }

    /** Call before sending a command. Returns the stamp for its outcome. */
    long begin(NameCommand command) {
        long stamp = stamp();
        if (command instanceof NameCommand.OfEntry change) {
            complete.added(change.entry());
        }
        return stamp;
    }

    /**
     * Updates the caches after a command sent at {@code stamp} has succeeded. Returns the outcome with the newest known identity.
     */
    NameOutcome apply(NameCommand command, NameOutcome outcome, long stamp) {
        Identity target = outcome.target();
        Identity newest = target == null ? null : update(target, stamp);
        outcome.alsoChanged().forEach(inode -> update(inode, stamp));
        if (command instanceof NameCommand.OfEntry change) {
            EntryCache.Target leadsTo =
                    change.isNamed() ? new EntryCache.Target(outcome.inode().inode()) : EntryCache.Target.MISSING;
            entries.changed(change.entry(), leadsTo, stamp);
            change.source().ifPresent(entries::invalidate);
            // The name is added again, because a listing that started after the command was sent may lack it.
            complete.added(change.entry());
        }
        if (command instanceof NameCommand.Create create && create.type() == InodeType.DIRECTORY) {
            complete.isNew(outcome.inode().inode());
        }
        return new NameOutcome(newest, outcome.created(), outcome.alsoChanged());
    }

    private Identity update(Identity inode, long stamp) {
        if (inode.isDirectory()) {
            // Its entries have changed, or its parent if it was moved.
            listings.changed(inode.inode());
        }
        return attributes.update(inode, stamp);
    }

    /** Updates the caches after a command failed or has an unknown outcome. */
    void failed(NameCommand command, Errno errno) {
        if (command instanceof NameCommand.OfEntry change) {
            entries.invalidate(change.entry());
            change.source().ifPresent(entries::invalidate);
            if (mayStillBeDone(errno)) {
                complete.disable(change.entry().parent());
            }
            complete.added(change.entry());
        }
    }

    /** Whether the command may still be applied, because it was sent and not refused by a server. */
    private static boolean mayStillBeDone(Errno errno) {
        return switch (errno) {
            case ETIMEDOUT, EINTR, EIO -> true;
            default -> false;
        };
    }

    /** The cached target of a name; null if it is unknown. May list a page of the directory. */
    EntryCache.@Nullable Target target(EntryName entry) {
        EntryCache.Target cached = counts.found(entries.get(entry));
        if (cached != null) {
            return cached;
        }
        long stamp = stamp();
        if (!complete.lacks(entry)) {
            return null;
        }
        entries.update(entry, EntryCache.Target.MISSING, stamp);
        return EntryCache.Target.MISSING;
    }

    /** The inode that the kernel expects to lose a link through a command; null if there is none or it is not cached. */
    @Nullable
    InodeId unlinkedBy(NameCommand command) {
        if (command instanceof NameCommand.Rename rename && rename.mode() != FileSystem.RenameMode.EXCHANGE) {
            return entries.lastInode(rename.entry());
        }
        return command instanceof NameCommand.Unlink unlink ? entries.lastInode(unlink.entry()) : null;
    }

    /** Caches the result of a lookup made at {@code stamp}. Returns the newest known identity. */
    Identity found(EntryName entry, Identity inode, long stamp) {
        entries.update(entry, new EntryCache.Target(inode.inode()), stamp);
        return attributes.update(inode, stamp);
    }

    /** Caches that a lookup made at {@code stamp} found nothing. */
    void missing(EntryName entry, long stamp) {
        entries.update(entry, EntryCache.Target.MISSING, stamp);
        complete.missed(entry.parent());
    }

    /** Invalidates a name whose cached inode has no links any more. */
    void invalidate(EntryName entry) {
        entries.invalidate(entry);
    }

    /** The cached page of entries after a cookie; null if it is not cached or no longer valid. */
    @Nullable
    DirectoryPage listing(InodeId directory, long after) {
        return listings.get(directory, after);
    }

    /** Caches a page with identities read at {@code stamp}. Returns the newest known identities. */
    List<Identity> listed(InodeId directory, long after, DirectoryPage page, long stamp) {
        List<Identity> newest = new ArrayList<>(page.entries().size());
        for (int i = 0; i < page.entries().size(); i++) {
            DirectoryEntry entry = page.entries().get(i);
            newest.add(found(
                    new EntryName(directory, entry.name()), page.identities().get(i), stamp));
        }
        listings.update(directory, after, page, stamp);
        return newest;
    }

    /** Cached names that referred to the inode. */
    List<EntryName> namesOf(InodeId inode) {
        return entries.namesOf(inode);
    }

    /** The reply for a name with these attributes, including how long the kernel may cache both. */
    FileSystem.Entry forKernel(EntryName entry, Attributes inode) {
        return new FileSystem.Entry(
                inode, forKernelNanos(entry, inode.inode()), attributes.forKernelNanos(inode.inode()));
    }

    /**
     * Returns the reply for an entry that was listed earlier, or empty if it may have changed since. Sends no request.
     */
    Optional<FileSystem.Entry> cachedForKernel(EntryName entry, InodeId inode) {
        return entries.leadsTo(entry, inode)
                ? attributes.cached(inode).map(cached -> forKernel(entry, cached))
                : Optional.empty();
    }

    /** How long the kernel may cache that a name does not exist, in nanoseconds. */
    long missingForKernelNanos(EntryName entry) {
        return forKernelNanos(entry, null);
    }

    /** 0 if another thread has received a later reply, which an older one must not outlive in the kernel. */
    private long forKernelNanos(EntryName entry, @Nullable InodeId inode) {
        return kernel.cacheableNanos(entry.parent(), () -> entries.forKernelNanos(entry, inode));
    }
}
