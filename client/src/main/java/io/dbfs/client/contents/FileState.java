package io.dbfs.client.contents;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.Whence;
import io.dbfs.common.takeover.KeptStore;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The state of an open file on this mount. Thread-safe: each method is atomic with respect to those of {@link #writes}, {@link
 * #commits} and {@link #eofPages}, which share its lock. No request is sent under the lock.
 */
public final class FileState {
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final FileContents contents;

    private final HeapBudget budget;
    private final LocalWrites writes;
    private final LocalCommits commits;
    private final EofPages eofPages;
    private final WriteErrors errors;

    public FileState(
            InodeId inode,
            HomeCluster home,
            WriteErrors errors,
            HeapBudget budget,
            BufferPool pool,
            WriteLimits limits,
            KernelPages kernelPages,
            ContentsCache cache,
            TimeSource time,
            KeptStore store) {
        this.budget = budget;
        this.errors = errors;
        ExtentCache extents = new ExtentCache(budget.evictable(this::forgetExtents));
        this.contents = new FileContents(ContentsAttributes.none(inode), extents, errors);
        this.writes = new LocalWrites(lock, contents, errors, inode, home, pool, limits, time, store);
        this.commits = new LocalCommits(lock, contents, errors, inode, pool, limits, kernelPages, cache);
        this.eofPages = new EofPages(lock, contents, inode, time.monotonic());
    }

    /** Writes by programs on this mount. */
    public LocalWrites writes() {
        return writes;
    }

    /** Commits of this mount's changes. */
    LocalCommits commits() {
        return commits;
    }

    /** The kernel's pages at the end of the file. */
    public EofPages eofPages() {
        return eofPages;
    }

    /** Write-back errors to be reported to the programs that have the file open. */
    public WriteErrors errors() {
        return errors;
    }

    /** The newest attributes received from the cluster. */
    public ContentsAttributes committed() {
        synchronized (lock) {
            return contents.attributes();
        }
    }

    /** The attributes as seen by programs on this mount, including uncommitted writes. */
    public ContentsAttributes attributes(Identity identity) {
        synchronized (lock) {
            return writes.applyTo(contents.attributes(), identity);
        }
    }

    /** Updates the attributes from a reply, unless they are older. */
    public void observe(ContentsAttributes received) {
        synchronized (lock) {
            contents.observe(received);
        }
    }

    /** Updates attributes and extents from the reply to an open, or from an equivalent cached one. */
    public void opened(FileExtents reply) {
        synchronized (lock) {
            contents.opened(reply);
        }
        budget.evictExcess();
    }

    /** Another mount has changed the file: drops the cached extents. */
    public void changedRemotely() {
        synchronized (lock) {
            contents.changedRemotely();
        }
    }

    /** Number of changes by other mounts. */
    public int remoteChanges() {
        synchronized (lock) {
            return contents.remoteChanges();
        }
    }

    /**
     * The cluster's attributes at one moment.
     *
     * @param remoteChanges number of changes by other mounts
     * @param isOutdated whether some of these changes are newer than the attributes
     */
    public record Committed(ContentsAttributes attributes, int remoteChanges, boolean isOutdated) {}

    Committed committedNow() {
        synchronized (lock) {
            return new Committed(contents.attributes(), contents.remoteChanges(), contents.isOutdated());
        }
    }

    /** Updates attributes that were requested after {@link #committedNow} had returned this number of remote changes. */
    void refreshed(int remoteChanges, ContentsAttributes received) {
        synchronized (lock) {
            contents.refreshed(remoteChanges, received);
        }
    }

    /**
     * Copies data in memory from {@code offset} on to {@code target}, and returns what must be fetched. Does not move the
     * target's position.
     */
    ReadPlan plan(long offset, ByteBuffer target) {
        synchronized (lock) {
            return contents.plan(offset, target);
        }
    }

    /**
     * Finds data or a hole at or after {@code offset}; see {@link SeekPlan}.
     *
     * @throws FsException ENXIO at or beyond the end of the file
     */
    SeekPlan seek(long offset, Whence whence) {
        synchronized (lock) {
            if (offset < 0 || offset >= contents.size()) {
                throw new FsException(Errno.ENXIO);
            }
            return contents.seek(offset, whence);
        }
    }

    /** Committed extents in [from, to), as far as they are cached. */
    List<Extent> committedPieces(long from, long to) {
        synchronized (lock) {
            return contents.committedPieces(from, to);
        }
    }

    /** Caches extents fetched from {@code from} on. */
    void addExtents(long from, FileExtents reply) {
        synchronized (lock) {
            contents.addExtents(from, reply);
        }
        budget.evictExcess();
    }

    /** Drops the cached extents, because a chunk has moved or their memory is needed. */
    public void forgetExtents() {
        synchronized (lock) {
            contents.forgetExtents();
        }
    }
}
