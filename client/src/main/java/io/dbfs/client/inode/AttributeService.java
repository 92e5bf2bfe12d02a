package io.dbfs.client.inode;

import io.dbfs.client.codec.ContentsCalls.FileSummaries;
import io.dbfs.client.coherence.LinkRemovals;
import io.dbfs.client.connection.Clusters;
import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.Attributes;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves attributes of inodes from the open file, the cache, or the supernode and clusters. Thread-safe; blocks. */
public final class AttributeService {
    /** Files per stat request. */
    private static final int FILES_PER_REQUEST = 1_000;

    private static final int INLINE_AHEAD_BYTES = 1 << 20;

    private final NamesClient names;
    private final Clusters clusters;
    private final InodeCache cache;
    private final OpenFiles open;
    private final EofPageGuard eofPages;
    private final LinkRemovals linkRemovals;
    private final ContentMaps maps = new ContentMaps();
    private final ReleasedOrphans released = new ReleasedOrphans();
    private final AtimeTracker atimes;
    private final PostponedStats postponed;

    public AttributeService(
            NamesClient names,
            Clusters clusters,
            InodeCache cache,
            OpenFiles open,
            EofPageGuard eofPages,
            LinkRemovals linkRemovals,
            InstantSource clock,
            AtimePolicy atimes) {
        this.names = names;
        this.clusters = clusters;
        this.cache = cache;
        this.postponed = new PostponedStats(cache::nowNanos);
        this.open = open;
        this.eofPages = eofPages;
        this.linkRemovals = linkRemovals;
        this.atimes = new AtimeTracker(atimes, names, clusters, clock, this);
    }

    /** Tracks the atimes of files read through this mount. */
    public AtimeTracker atimes() {
        return atimes;
    }

    /** All attributes of stat(2); ENOENT when the inode is gone and not open here. */
    public Attributes of(InodeId inode) {
        return of(identity(inode));
    }

    /** All attributes of an inode whose identity was just fetched. */
    public Attributes of(Identity identity) {
        return shown(identity, contents(identity));
    }

    /** The attributes without a request; empty if they are not cached or no longer valid. */
    public Optional<Attributes> cached(InodeId inode) {
        Identity identity = cache.identity(inode);
        if (identity == null) {
            return Optional.empty();
        }
        ContentsAttributes contents = identity.hasContents() ? cachedContents(inode) : ContentsAttributes.none(inode);
        return contents == null ? Optional.empty() : Optional.of(shown(identity, contents));
    }

    /** The attributes as reported to the kernel. */
    private Attributes shown(Identity identity, ContentsAttributes contents) {
        linkRemovals.awaitCounted(identity.inode(), identity.linkCount());
        OpenFile file = contents.exists() ? open.get(identity.inode()) : null;
        long size = file == null ? contents.sizeBytes() : eofPages.reportableSize(file, contents.sizeBytes());
        return atimes.shown(
                AttributeViews.merge(identity, size == contents.sizeBytes() ? contents : contents.withSizeBytes(size)));
    }

    /** Runs a command that removes one name of an inode. See {@link LinkRemovals}. */
    public <T> T removeLink(InodeId inode, Supplier<T> command) {
        Identity before = cache.oldIdentity(inode);
        return before == null || before.isDirectory() || before.linkCount() < 2
                ? command.get()
                : linkRemovals.remove(inode, before.linkCount(), command);
    }

    /** Attributes of an inode that was just created and so has no contents. */
    public Attributes ofNew(Identity identity) {
        if (identity.hasContents()) {
            cache.isNew(identity);
            // An unnamed file can be listed as an orphan before it is open here.
            released.remove(identity.inode());
        }
        return AttributeViews.merge(identity, ContentsAttributes.none(identity.inode()));
    }

    /** The identity, no older than the attribute cache timeout. */
    public Identity identity(InodeId inode) {
        Identity cached = cache.identity(inode);
        return cached != null ? cached : ask(inode);
    }

    /** The identity of any age; good for its type and home cluster, which do not change while it is cached. */
    public Identity oldIdentity(InodeId inode) {
        OpenFile file = open.get(inode);
        if (file != null) {
            return file.identity();
        }
        Identity cached = cache.oldIdentity(inode);
        return cached != null ? cached : ask(inode);
    }

    /** Whether the inode may have extended attributes. */
    public boolean hasXattrs(InodeId inode) {
        Identity cached = cache.identityOrIndexed(inode);
        if (cached != null) {
            return cached.hasXattrs();
        }
        OpenFile file = open.get(inode);
        // The open file is not marked if its identity was invalidated while it was being requested.
        return (file == null || file.isIdentityOutdated() || cache.isInvalidated(inode))
                ? identity(inode).hasXattrs()
                : file.identity().hasXattrs();
    }

    /** Whether an open file has capabilities, which a write must clear. */
    public boolean hasCapability(OpenFile file) {
        return identity(file.inode()).hasCapability();
    }

    /** Called when a program has listed a directory or followed a symlink. */
    public void wasRead(InodeId inode) {
        Identity identity = cache.oldIdentity(inode);
        if (identity != null) {
            atimes.read(identity);
        }
    }

    /**
     * Returns whether the file may be deleted even if it is opened now. Call this after adding it to the open files.
     */
    public boolean isReleased(InodeId inode) {
        // An outdated list of orphans may have named an unnamed file that has been linked since.
        return released.contains(inode) && identity(inode).linkCount() == 0;
    }

    /** Called when the inode's last link was removed. Returns whether this mount can release it, because it is not open. */
    public boolean tryRelease(InodeId inode) {
        OpenFile file = open.get(inode);
        Identity last = cache.oldIdentity(inode);
        if (last != null && RemovedInode.hasOnlyAttributes(last)) {
            cache.update(RemovedInode.of(last), cache.stamp());
        } else if (file == null) {
            // A concurrent open either sees that the inode is released or is detected by the second check.
            cache.forget(inode);
            boolean isNew = released.add(inode);
            file = open.get(inode);
            if (file != null && isNew) {
                released.remove(inode);
            }
        }
        if (file != null) {
            file.orphaned();
        }
        return file == null;
    }

    private Identity ask(InodeId inode) {
        long stamp = cache.stamp();
        List<Identity> found = names.getInodes(List.of(inode));
        if (!found.isEmpty()) {
            return update(found.get(0), stamp);
        }
        Identity last = cache.oldIdentity(inode);
        if (last != null && RemovedInode.hasOnlyAttributes(last)) {
            return cache.update(RemovedInode.of(last), stamp);
        }
        cache.forget(inode);
        OpenFile file = open.get(inode);
        if (file == null) {
            throw new FsException(Errno.ENOENT, inode + " does not exist");
        }
        file.orphaned();
        return file.identity();
    }

    /**
     * Applies a change to an inode that the supernode has already deleted, see {@link RemovedInode}.
     *
     * @throws FsException ENOENT when this mount has no copy of it either
     */
    public void changeRemoved(NameCommand.SetIdentity change, long nowNanos) {
        InodeId inode = change.inode();
        Identity last = cache.oldIdentity(inode);
        if (last == null || !RemovedInode.hasOnlyAttributes(last)) {
            throw new FsException(Errno.ENOENT, inode + " does not exist");
        }
        cache.update(RemovedInode.changed(last, change, nowNanos), cache.stamp());
    }

    /** Version stamp: take it before a request to the supernode, and pass it with the reply. */
    public long stamp() {
        return cache.stamp();
    }

    /** Caches what the supernode returned to a request made at {@code stamp}. Returns the newest identity. */
    public Identity update(Identity received, long stamp) {
        Identity newest = cache.update(received, stamp);
        OpenFile file = open.get(received.inode());
        if (file != null) {
            file.update(newest);
        }
        return newest;
    }

    /** As {@link InodeCache#updateFromIndex}. */
    public Identity updateFromIndex(Identity received, long stamp) {
        return cache.updateFromIndex(received, stamp);
    }

    /** Version stamp: take it before a request to a cluster, and pass it with the reply. */
    public long stamp(ClusterId cluster) {
        return cache.stamp(cluster);
    }

    /** How long the kernel may cache the attributes now reported, in nanoseconds. */
    public long forKernelNanos(InodeId inode) {
        return eofPages.cacheableNanos(inode, cache.forKernelNanos(inode));
    }

    /** Caches what a cluster returned to a request made at {@code stamp}. */
    public void update(ContentsAttributes received, long stamp) {
        cache.update(received, stamp);
        OpenFile file = open.get(received.inode());
        if (file != null) {
            file.observe(received);
        }
    }

    /** Caches what a cluster returned to a request made at {@code stamp}. */
    public void update(FileExtents received, long stamp) {
        update(received.attributes(), stamp);
        maps.put(received.attributes().inode(), received);
    }

    /** Drops the cached extents, because a chunk has moved: the next open fetches them again. */
    public void forgetMap(InodeId inode) {
        maps.forget(inode);
    }

    /** Drops the cached extents of all files. */
    public void forgetMaps() {
        maps.clear();
    }

    /** The attributes the cluster would return to an open now; null when they must be fetched. */
    public @Nullable ContentsAttributes certainContents(InodeId inode) {
        return cache.certainContents(inode);
    }

    /** The extents the cluster would return to an open now; null when they must be fetched. */
    @Nullable
    public FileExtents certainMap(InodeId inode) {
        ContentsAttributes contents = cache.certainContents(inode);
        FileExtents map = contents == null ? null : maps.get(inode, contents.version());
        if (contents == null || map == null) {
            return null;
        }
        // Times change without a new version.
        return map.withAttributes(contents);
    }

    /**
     * Refreshes the size of an open file before a read, unless the cached size is still valid. This is needed if the
     * kernel bypasses its page cache, because it then does not request the size.
     */
    public void renew(OpenFile file) {
        var _ = contents(file.identity());
    }

    /** As {@link #renew(OpenFile)}. The attributes are then no older than {@code known}. */
    public void renew(OpenFile file, ContentsAttributes known) {
        if (known.version() > file.contents().version()) {
            file.observe(known);
        }
        renew(file);
    }

    /** Contents' attributes of a regular file, including uncommitted writes; an empty value for other types. */
    public ContentsAttributes contents(Identity identity) {
        if (!identity.hasContents()) {
            return ContentsAttributes.none(identity.inode());
        }
        InodeId inode = identity.inode();
        ContentsAttributes local = dirty(inode);
        if (local != null) {
            return local;
        }
        ContentsAttributes cached = cache.contents(inode);
        if (cached == null) {
            cached = ask(identity.home(), withPostponed(identity)).stream()
                    .filter(answer -> answer.inode().equals(inode))
                    .findFirst()
                    .orElseGet(() -> ContentsAttributes.none(inode));
        }
        OpenFile file = open.get(inode);
        if (file == null) {
            return cached;
        }
        file.observe(cached);
        return file.contents();
    }

    /** See {@link PostponedStats#tryAdd}. */
    public boolean tryPostpone(InodeId directory, List<Identity> entries) {
        return postponed.tryAdd(directory, entries);
    }

    /** Returns a file, followed by the others whose attributes are fetched in the same request. */
    private List<InodeId> withPostponed(Identity file) {
        List<InodeId> files = new ArrayList<>(List.of(file.inode()));
        for (InodeId other : postponed.take(file)) {
            // A file that may have moved, or whose capability needs an unreachable supernode, could fail the request.
            Identity known = cache.identity(other);
            if (known != null
                    && known.home().equals(file.home())
                    && !other.equals(file.inode())
                    && cachedContents(other) == null) {
                files.add(other);
            }
        }
        return files;
    }

    /** Attributes with uncommitted writes of this mount; null when there are none. */
    private @Nullable ContentsAttributes dirty(InodeId inode) {
        OpenFile file = open.get(inode);
        return file != null && file.isDirty() ? file.contents() : null;
    }

    private @Nullable ContentsAttributes cachedContents(InodeId inode) {
        ContentsAttributes local = dirty(inode);
        return local == null ? cache.contents(inode) : local;
    }

    /** Identities of at most 1000 inodes. Fetches those that are not cached in one request; null for deleted inodes. */
    public List<@Nullable Identity> identities(List<InodeId> inodes) {
        List<InodeId> missing = new ArrayList<>();
        Map<InodeId, Identity> byInode = new HashMap<>();
        for (InodeId inode : inodes) {
            Identity identity = cache.identity(inode);
            if (identity == null) {
                missing.add(inode);
            } else {
                byInode.put(inode, identity);
            }
        }
        if (!missing.isEmpty()) {
            long stamp = cache.stamp();
            for (Identity found : names.getInodes(missing)) {
                byInode.put(found.inode(), update(found, stamp));
            }
        }
        List<@Nullable Identity> identities = new ArrayList<>(inodes.size());
        inodes.forEach(inode -> identities.add(byInode.get(inode)));
        return identities;
    }

    /** Attributes of many inodes, with one request per home cluster and 1000 files. */
    public List<Attributes> of(List<Identity> identities) {
        Map<InodeId, ContentsAttributes> contents = new HashMap<>();
        Map<ClusterId, List<InodeId>> wanted = new LinkedHashMap<>();
        for (Identity identity : identities) {
            if (identity.hasContents()) {
                InodeId inode = identity.inode();
                ContentsAttributes cached = cachedContents(inode);
                if (cached != null) {
                    contents.put(inode, cached);
                } else {
                    wanted.computeIfAbsent(identity.home(), cluster -> new ArrayList<>())
                            .add(inode);
                }
            }
        }
        wanted.forEach((cluster, inodes) -> ask(cluster, inodes).forEach(file -> contents.put(file.inode(), file)));
        return identities.stream()
                .map(identity -> {
                    ContentsAttributes cached = contents.get(identity.inode());
                    return shown(identity, cached == null ? ContentsAttributes.none(identity.inode()) : cached);
                })
                .toList();
    }

    /** The cached attributes of a file of this cluster whose extents are not cached; null for any other inode. Makes no request. */
    public @Nullable ContentsAttributes lackingMap(InodeId inode, ClusterId home) {
        Identity identity = cache.oldIdentity(inode);
        return identity != null && identity.hasContents() && identity.home().equals(home) && certainMap(inode) == null
                ? certainContents(inode)
                : null;
    }

    /** Caches attributes, extents and inline contents of at most 1000 files with one request; false if no extents came. */
    public boolean readAhead(ClusterId home, List<InodeId> inodes) {
        long stamp = cache.stamp(home);
        FileSummaries files = clusters.of(home).statWithMaps(inodes, INLINE_AHEAD_BYTES);
        files.attributes().forEach(file -> update(file, stamp));
        files.maps().forEach(file -> maps.put(file.attributes().inode(), file));
        return !files.maps().isEmpty();
    }

    private List<ContentsAttributes> ask(ClusterId cluster, List<InodeId> inodes) {
        ContentsClient home = clusters.of(cluster);
        List<ContentsAttributes> answers = new ArrayList<>(inodes.size());
        for (int from = 0; from < inodes.size(); from += FILES_PER_REQUEST) {
            long stamp = cache.stamp(cluster);
            List<ContentsAttributes> files =
                    home.stat(inodes.subList(from, Math.min(inodes.size(), from + FILES_PER_REQUEST)));
            files.forEach(file -> update(file, stamp));
            answers.addAll(files);
        }
        return answers;
    }

    /** Returns the directory whose quotas apply to an inode, even if it is open without a name. Null if that is not known. */
    @Nullable
    InodeId directoryOf(Identity identity) {
        OpenFile file = open.get(identity.inode());
        return file == null ? identity.parent() : file.directory();
    }

    /** Returns the policy of an inode, or the default if it is not cached. Sends no request. */
    public StoragePolicy cachedPolicy(InodeId inode) {
        Identity identity = cache.oldIdentity(inode);
        return identity == null ? StoragePolicy.DEFAULT : identity.policy();
    }
}
