package io.dbfs.client.snapshot;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import io.dbfs.client.codec.SnapshotCalls;
import io.dbfs.client.connection.SnapshotClient;
import io.dbfs.client.inode.AttributeViews;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.SnapshotDirectory;
import io.dbfs.client.snapshot.SnapshotInodes.Stat;
import io.dbfs.client.snapshot.SnapshotNodes.Node;
import io.dbfs.client.snapshot.SnapshotNodes.View;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Entry;
import io.dbfs.common.fs.SnapshotAccess;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The names, attributes and listings of snapshots, as a mount presents them. Thread-safe. */
final class SnapshotTree {
    /** Snapshots come and go without invalidations, so their names are cached briefly. */
    static final long LISTING_VALID_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The contents of a snapshot never change. */
    static final long CONTENTS_VALID_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int LISTING_MODE = 0555;
    private static final int SET_ID_BITS = 06000;
    private static final int PAGE_ENTRIES = 500;
    private static final int CACHED_ENTRIES_MAX = 10_000;

    /** Lower cookies belong to "." and "..". */
    private static final long FIRST_COOKIE = 16;

    private static final byte[] SELF = {'.'};
    private static final byte[] PARENT = {'.', '.'};

    private record Listed(Name name, long cookie, Entry entry) {}

    /** The entries of a directory that follow a cookie. */
    private record Page(long after, List<Listed> entries, boolean end) {
        boolean continuesFrom(long cookie) {
            return cookie >= after
                    && (end || cookie < entries.get(entries.size() - 1).cookie());
        }
    }

    private final SnapshotClient client;
    private final SnapshotNumbering nodes;
    private final SnapshotInodes inodes;
    private final InstantSource clock;
    private final boolean hidesPrivileges;

    /** The kernel takes a few entries at a time, so the last page of each directory is kept. */
    private final Cache<InodeId, Page> pages = Caffeine.newBuilder()
            .maximumWeight(CACHED_ENTRIES_MAX)
            .<InodeId, Page>weigher((directory, page) -> 1 + page.entries().size())
            .executor(Runnable::run)
            .build();

    /** @param hidesPrivileges whether files lose their set-ID bits, so that an old program cannot be run with its privileges */
    SnapshotTree(
            SnapshotClient client,
            SnapshotNumbering nodes,
            SnapshotInodes inodes,
            InstantSource clock,
            boolean hidesPrivileges) {
        this.client = client;
        this.nodes = nodes;
        this.inodes = inodes;
        this.clock = clock;
        this.hidesPrivileges = hidesPrivileges;
    }

    /** Returns the directory that lists a live directory's snapshots, if there are any. */
    Optional<Entry> listingOf(InodeId directory) {
        return client.call(SnapshotCalls.list(directory, "", Optional.empty(), 1))
                        .isEmpty()
                ? Optional.empty()
                : Optional.of(entry(new Node(View.listing(directory), directory)));
    }

    /** Returns the snapshots that contain a live directory, oldest first. */
    List<SnapshotAccess.Listed> list(InodeId directory) {
        return client.call(SnapshotCalls.list(directory, "", Optional.empty(), 0)).stream()
                .map(found -> new SnapshotAccess.Listed(
                        found.snapshot().name(),
                        found.snapshot().time(),
                        enter(found, found.snapshot().name()).attributes().inode()))
                .toList();
    }

    /** Returns a live directory as it was in the snapshot that a name or a time refers to. */
    Optional<Entry> enter(InodeId directory, String reference) {
        return client.call(SnapshotCalls.find(directory, reference, clock.instant()))
                .map(found -> enter(found, reference));
    }

    private Entry enter(SnapshotDirectory found, String reference) {
        InodeId directory = found.directory().inode();
        Node node = new Node(new View(found.snapshot().epoch(), directory, reference), directory);
        Attributes attributes = attributes(
                node, inodes.complete(node.epoch(), List.of(found.directory())).get(0));
        return new Entry(attributes, LISTING_VALID_NANOS, CONTENTS_VALID_NANOS);
    }

    Entry lookup(Node parent, Name name) {
        if (parent.isListing()) {
            return enter(parent.inode(), new String(name.toBytes(), StandardCharsets.ISO_8859_1))
                    .orElseThrow(() -> new FsException(Errno.ENOENT, "no such snapshot contains this directory"));
        }
        Stat found = inodes.lookup(parent, name);
        return entry(parent.sibling(found.identity().inode()), found);
    }

    /** Returns the parent of a directory, which is a live one for the list of snapshots. */
    InodeId parent(Node directory) {
        if (directory.isListing()) {
            return directory.inode();
        }
        if (directory.inode().equals(directory.view().entered())) {
            return nodes.above(directory.inode());
        }
        return nodes.id(
                directory.sibling(client.call(SnapshotCalls.lookup(directory.epoch(), directory.inode(), PARENT))
                        .inode()));
    }

    Entry entry(Node node) {
        if (!node.isListing()) {
            return entry(node, inodes.get(node));
        }
        long now = TimeUnit.MILLISECONDS.toNanos(clock.millis());
        // A link count of 1 indicates that the number of subdirectories is unknown.
        Attributes listing =
                new Attributes(nodes.id(node), InodeType.DIRECTORY, LISTING_MODE, 0, 0, 1, 0, 0, 0, now, now, now, 0);
        return new Entry(listing, LISTING_VALID_NANOS, LISTING_VALID_NANOS);
    }

    private Entry entry(Node node, Stat stat) {
        return new Entry(attributes(node, stat), CONTENTS_VALID_NANOS, CONTENTS_VALID_NANOS);
    }

    /** Access times are not saved, so the modification time stands in for them. */
    Attributes attributes(Node node, Stat stat) {
        Attributes then = AttributeViews.merge(stat.identity(), stat.contents());
        return new Attributes(
                nodes.id(node),
                then.type(),
                hidesPrivileges && then.type() == InodeType.REGULAR ? then.mode() & ~SET_ID_BITS : then.mode(),
                then.uid(),
                then.gid(),
                then.linkCount(),
                then.device(),
                then.sizeBytes(),
                then.allocatedBytes(),
                then.mtimeNanos(),
                then.mtimeNanos(),
                then.ctimeNanos(),
                then.birthNanos());
    }

    byte[] readLink(Node node) {
        if (node.isListing()) {
            throw new FsException(Errno.EINVAL, "not a symlink");
        }
        return client.call(SnapshotCalls.readLink(node.epoch(), node.inode()));
    }

    byte[] getXattr(Node node, byte[] name) {
        if (!hasXattrs(node) || isHidden(name)) {
            throw new FsException(Errno.ENODATA);
        }
        return client.call(SnapshotCalls.getXattr(node.epoch(), node.inode(), name));
    }

    List<byte[]> listXattrs(Node node) {
        return hasXattrs(node)
                ? client.call(SnapshotCalls.listXattrs(node.epoch(), node.inode())).stream()
                        .filter(name -> !isHidden(name))
                        .toList()
                : List.of();
    }

    boolean hasXattrs(Node node) {
        return !node.isListing() && inodes.get(node).identity().hasXattrs();
    }

    private boolean isHidden(byte[] xattr) {
        return hidesPrivileges && XattrRules.CAPABILITY.equals(ByteString.copyFrom(xattr));
    }

    InodeFlags flags(Node node) {
        return node.isListing() ? InodeFlags.NONE : inodes.get(node).identity().flags();
    }

    /** See {@link FileSystem#readDirectory}. */
    void read(InodeId id, long cookie, DirectorySink sink) {
        Node directory = nodes.node(id);
        if ((cookie < 1 && !sink.offer(SELF, id, InodeType.DIRECTORY, 1, Optional.empty()))
                || (cookie < 2 && !sink.offer(PARENT, parent(directory), InodeType.DIRECTORY, 2, Optional.empty()))) {
            return;
        }
        long after = cookie < FIRST_COOKIE ? 0 : cookie;
        Page page = after == 0 ? null : pages.getIfPresent(id);
        do {
            if (page == null || !page.continuesFrom(after)) {
                page = directory.isListing() ? snapshots(directory) : entries(directory, after);
                pages.put(id, page);
            }
            for (Listed listed : page.entries()) {
                if (listed.cookie() > after) {
                    Attributes child = listed.entry().attributes();
                    if (!sink.offer(
                            listed.name().toBytes(),
                            child.inode(),
                            child.type(),
                            listed.cookie(),
                            Optional.of(listed.entry()))) {
                        return;
                    }
                    after = listed.cookie();
                }
            }
        } while (!page.end());
    }

    private Page snapshots(Node listing) {
        List<Listed> entries = client.call(SnapshotCalls.list(listing.inode(), "", Optional.empty(), 0)).stream()
                .map(found -> new Listed(
                        Name.of(found.snapshot().name()),
                        FIRST_COOKIE + found.snapshot().epoch(),
                        enter(found, found.snapshot().name())))
                .toList();
        return new Page(0, entries, /* end= */ true);
    }

    private Page entries(Node directory, long after) {
        DirectoryPage page =
                client.call(SnapshotCalls.readDirectory(directory.epoch(), directory.inode(), after, PAGE_ENTRIES));
        List<Stat> stats = inodes.complete(directory.epoch(), page.identities());
        List<Listed> entries = new ArrayList<>(stats.size());
        for (int at = 0; at < stats.size(); at++) {
            DirectoryEntry entry = page.entries().get(at);
            inodes.addListed(directory, entry.name(), stats.get(at));
            entries.add(
                    new Listed(entry.name(), entry.cookie(), entry(directory.sibling(entry.inode()), stats.get(at))));
        }
        return new Page(after, entries, page.end() || entries.isEmpty());
    }
}
