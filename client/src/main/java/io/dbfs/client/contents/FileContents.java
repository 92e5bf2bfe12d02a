package io.dbfs.client.contents;

import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.FileExtents;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.MirrorVersions;
import io.dbfs.common.fs.Whence;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The contents of an open file as seen on this mount: committed data with uncommitted local writes on top. Not thread-safe:
 * guarded by the lock of its {@link FileState}.
 */
final class FileContents {
    private final RangeMap overlay = new RangeMap();
    private final Deque<WriteBatch> batches = new ArrayDeque<>();
    private final ExtentCache extents;
    private final WriteErrors errors;
    private ContentsAttributes attributes;
    private long size;
    /** Number of changes by other mounts, and how many of them the attributes include. */
    private int remoteChanges;

    private int remoteChangesIncluded;

    /** {@code errors}: receives an error when changes are lost with the file's cluster. */
    FileContents(ContentsAttributes attributes, ExtentCache extents, WriteErrors errors) {
        this.extents = extents;
        this.errors = errors;
        this.attributes = attributes;
        this.size = attributes.sizeBytes();
        if (!attributes.exists()) {
            extents.reset(attributes.version());
        }
    }

    /** The size as seen by programs on this mount. */
    long size() {
        return size;
    }

    void grow(long end) {
        size = Math.max(size, end);
    }

    /** The newest attributes received from the cluster. */
    ContentsAttributes attributes() {
        return attributes;
    }

    /** Uncommitted data. Call {@link #updateSize} after cutting it. */
    RangeMap overlay() {
        return overlay;
    }

    /** Uncommitted batches, oldest first; the last may still accept writes. */
    Deque<WriteBatch> batches() {
        return batches;
    }

    int remoteChanges() {
        return remoteChanges;
    }

    /** Another mount has changed the file: drops the cached extents. */
    void changedRemotely() {
        remoteChanges++;
        extents.forget();
    }

    /** Whether another mount has changed the file since its attributes were fetched. */
    boolean isOutdated() {
        return remoteChanges != remoteChangesIncluded;
    }

    /** Updates attributes that were requested after {@code changes} remote changes. */
    void refreshed(int changes, ContentsAttributes received) {
        remoteChangesIncluded = changes;
        observe(received);
    }

    /** Updates the attributes from a reply, unless they are older. */
    void observe(ContentsAttributes received) {
        observe(received, attributes.version());
    }

    /** Updates the attributes from the reply to a change by this mount. */
    void changed(ContentsAttributes received) {
        observe(received, attributes.version() + 1);
    }

    /** {@code included}: version up to which the reply should include all changes. */
    private void observe(ContentsAttributes received, long included) {
        if (MirrorVersions.areChangesLost(included, received.version())) {
            errors.add(new FsException(
                    Errno.EIO,
                    "the latest changes to " + received.inode()
                            + " were lost with its cluster before they reached the mirror"));
        }
        if (received.version() >= attributes.version()) {
            attributes = received;
        }
        updateSize();
    }

    void updateSize() {
        size = Math.max(attributes.sizeBytes(), overlay.end());
    }

    /** Updates attributes and extents from the reply to an open. */
    void opened(FileExtents reply) {
        ContentsAttributes received = reply.attributes();
        if (received.version() < attributes.version()) {
            return;
        }
        observe(received);
        if (!extents.isCached(received.version(), 0, reply.completeTo())) {
            extents.add(received.version(), 0, reply.completeTo(), reply.extents());
        }
    }

    /** Caches extents fetched from {@code from} on. */
    void addExtents(long from, FileExtents reply) {
        ContentsAttributes received = reply.attributes();
        observe(received);
        if (received.version() == attributes.version()) {
            long to = reply.completeTo() >= attributes.sizeBytes() ? Long.MAX_VALUE : reply.completeTo();
            extents.add(received.version(), from, Math.max(from, to), reply.extents());
        }
    }

    void forgetExtents() {
        extents.forget();
    }

    /** Applies a commit of this mount that created {@code version}. */
    void committed(long version, List<Extent> pieces) {
        extents.apply(version, pieces);
    }

    /** Applies a truncation by this mount that created {@code version}. */
    void resized(long version, long newSize) {
        extents.resize(version, newSize);
    }

    /** Copies data in memory to {@code target}, and returns what must be fetched; see {@link ReadPlanner}. */
    ReadPlan plan(long offset, ByteBuffer target) {
        long length = Math.min(target.remaining(), size - offset);
        return length <= 0
                ? ReadPlan.END_OF_FILE
                : new ReadPlanner(overlay, extents, attributes, offset, target).plan((int) length);
    }

    SeekPlan seek(long offset, Whence whence) {
        return new SeekPlan.Search(overlay, extents, attributes, size).from(offset, whence);
    }

    /** Committed extents in [from, to), as far as they are cached. */
    List<Extent> committedPieces(long from, long to) {
        List<Extent> pieces = new ArrayList<>();
        long end = Math.min(to, attributes.sizeBytes());
        long cachedEnd = Math.min(end, extents.cachedTo(attributes.version(), from));
        if (from < cachedEnd) {
            extents.forEach(from, cachedEnd, pieces::add);
        }
        return pieces;
    }
}
