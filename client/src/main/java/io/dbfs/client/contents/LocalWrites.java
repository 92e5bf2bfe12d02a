package io.dbfs.client.contents;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.Identity;
import io.dbfs.client.takeover.KeptBatch;
import io.dbfs.common.Errno;
import io.dbfs.common.FileSize;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Buffers local writes to an open file in batches until they are committed. Thread-safe: each method is atomic with respect to
 * those of the file's {@link FileState}.
 */
public final class LocalWrites {
    /** How long background commits wait for the rest of an append. It may have none, if it ended at a page boundary. */
    private static final long REST_OF_APPEND_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Object lock;

    @GuardedBy("lock")
    private final FileContents contents;

    private final WriteErrors errors;
    private final InodeId inode;
    private final HomeCluster home;
    private final BufferPool pool;
    private final WriteLimits limits;
    private final TimeSource time;
    private final KeptStore store;

    @GuardedBy("lock")
    private WriteMode lastMode = WriteMode.POSITIONED;

    @GuardedBy("lock")
    private long firstPartNanos;

    LocalWrites(
            Object lock,
            FileContents contents,
            WriteErrors errors,
            InodeId inode,
            HomeCluster home,
            BufferPool pool,
            WriteLimits limits,
            TimeSource time,
            KeptStore store) {
        this.inode = inode;
        this.lock = lock;
        this.contents = contents;
        this.errors = errors;
        this.home = home;
        this.pool = pool;
        this.limits = limits;
        this.time = time;
        this.store = store;
    }

    /**
     * Adds all of {@code source} to the open batch, or nothing when there is no room. Appended data goes to the end of the file
     * at the time of the commit.
     *
     * @param chunkSizeBytes size of new chunks
     * @param knownErrors number of {@link WriteErrors} when the program's request began
     * @throws FsException the last error, if there are newer ones; EFBIG; EPERM
     */
    WriteResult write(
            Intent intent, WriteMode mode, long offset, ByteBuffer source, int chunkSizeBytes, long knownErrors) {
        synchronized (lock) {
            // Data may have been lost while the program waited for room, and this write may build on it.
            errors.requireNoneSince(knownErrors);
            WriteBatch.Kind kind = mode == WriteMode.POSITIONED ? WriteBatch.Kind.POSITIONED : WriteBatch.Kind.APPENDED;
            long position = kind == WriteBatch.Kind.APPENDED ? contents.size() : offset;
            requireSize(position, source.remaining());
            contents.attributes().flags().requireWrite(position, contents.size());
            WriteBatch last = contents.batches().peekLast();
            boolean commitDue = last != null
                    && !last.isClosed()
                    && !last.accepts(kind, limits)
                    && !(kind == last.kind() && lastMode == WriteMode.APPEND_FIRST_PART);
            if (last == null || last.isClosed() || commitDue) {
                if (commitDue) {
                    last.close();
                }
                if (contents.batches().size() >= limits.batchesMax()) {
                    return new WriteResult.TooManyBatches(contents.batches().getFirst(), commitDue);
                }
                if (last != null) {
                    last.keepExtents(contents.overlay());
                }
                last = new WriteBatch(
                        kind,
                        contents.size(),
                        time.monotonicNanos(),
                        time.epochNanos(),
                        home,
                        new KeptBatch(store, inode, kind == WriteBatch.Kind.APPENDED));
                contents.batches().addLast(last);
            }
            Buffered under = overwritten(last, position, source.remaining());
            int charge = last.chargeDue();
            int required = charge + (under == null ? last.required(source.remaining(), chunkSizeBytes) : 0);
            if (!pool.reserve(required)) {
                return new WriteResult.BufferFull(required, isReleasing(), commitDue);
            }
            last.charged(charge);
            long end = position + source.remaining();
            long now = time.epochNanos();
            if (under != null) {
                last.overwrite(intent, under, source, now);
            } else {
                last.append(intent, position, source, chunkSizeBytes, pool, contents.overlay(), now);
            }
            last.wrote(end, now);
            contents.grow(end);
            lastMode = mode;
            if (mode == WriteMode.APPEND_FIRST_PART) {
                firstPartNanos = time.monotonicNanos();
            }
            return new WriteResult.Accepted(last, last.freezeSendable(), commitDue);
        }
    }

    @GuardedBy("lock")
    private boolean isReleasing() {
        return contents.batches().stream().anyMatch(WriteBatch::isReleasing);
    }

    /** Checked here, because a refusal at the commit would lose the whole batch. */
    private static void requireSize(long offset, int count) {
        if (offset > FileSize.BYTES_MAX - count) {
            throw new FsException(
                    Errno.EFBIG,
                    "write up to " + offset + "+" + count + " (expected: at most " + FileSize.BYTES_MAX + ")");
        }
    }

    /** The buffered bytes that a write of [offset, offset + count) can overwrite in place, or null. */
    @GuardedBy("lock")
    private @Nullable Buffered overwritten(WriteBatch batch, long offset, int count) {
        if (batch.kind() == WriteBatch.Kind.APPENDED) {
            return null;
        }
        Extent piece = contents.overlay().covering(offset, offset + count);
        if (piece == null) {
            return null;
        }
        Buffered logged = (Buffered) piece.source().skip(offset - piece.offset());
        return batch.mayOverwrite(logged.buffer(), logged.from()) ? logged : null;
    }

    /** Adds times to a pending commit; false when there is none. */
    boolean setTimesWithCommit(OptionalLong atimeNanos, OptionalLong mtimeNanos) {
        synchronized (lock) {
            WriteBatch last = contents.batches().peekLast();
            if (last == null || last.isClosed() || last.kind() == WriteBatch.Kind.APPENDED) {
                return false;
            }
            last.setTimes(atimeNanos, mtimeNanos, time.epochNanos());
            return true;
        }
    }

    /** Returns the uncommitted batches, oldest first. */
    List<WriteBatch> batches() {
        synchronized (lock) {
            return List.copyOf(contents.batches());
        }
    }

    public boolean isDirty() {
        synchronized (lock) {
            return !contents.batches().isEmpty();
        }
    }

    /** Start of the oldest uncommitted batch, by the monotonic clock; empty when nothing is dirty. */
    OptionalLong dirtySinceNanos() {
        synchronized (lock) {
            WriteBatch oldest = contents.batches().peekFirst();
            return oldest == null ? OptionalLong.empty() : OptionalLong.of(oldest.begunNanos());
        }
    }

    /** Whether some uncommitted data was appended. */
    boolean hasAppended() {
        synchronized (lock) {
            return contents.batches().stream().anyMatch(batch -> batch.kind() == WriteBatch.Kind.APPENDED);
        }
    }

    /** The committed attributes with uncommitted writes applied. */
    ContentsAttributes applyTo(ContentsAttributes committed, Identity identity) {
        synchronized (lock) {
            WriteBatch last = contents.batches().peekLast();
            if (last == null) {
                return committed;
            }
            long allocated = committed.allocatedBytes();
            for (WriteBatch batch : contents.batches()) {
                allocated += batch.bytes();
            }
            return new ContentsAttributes(
                    committed.inode(),
                    /* exists= */ true,
                    contents.size(),
                    committed.version(),
                    committed.stamp(),
                    last.setAtimeNanos().orElse(committed.exists() ? committed.atimeNanos() : identity.atimeNanos()),
                    last.setMtimeNanos().orElse(last.timeNanos()),
                    last.timeNanos(),
                    Math.max(committed.allocatedBytes(), Math.min(contents.size(), allocated)),
                    committed.unsyncedVersion(),
                    committed.flags());
        }
    }

    /** The newest batch: committing up to it commits all earlier writes. Null if everything is committed. */
    @Nullable
    WriteBatch newest() {
        synchronized (lock) {
            return contents.batches().peekLast();
        }
    }

    /**
     * As {@link #newest}, but does not end between the parts of one append, where the data of another mount could then be put.
     */
    @Nullable
    WriteBatch newestComplete() {
        synchronized (lock) {
            if (lastMode == WriteMode.APPEND_FIRST_PART
                    && time.monotonicNanos() - firstPartNanos < REST_OF_APPEND_NANOS) {
                return newestClosed();
            }
            WriteBatch last = contents.batches().peekLast();
            if (last != null && lastMode == WriteMode.APPEND_LAST_PART) {
                last.close();
            }
            return last;
        }
    }

    /** Closes a batch to further writes. */
    void close(WriteBatch batch) {
        synchronized (lock) {
            batch.close();
        }
    }

    /** The newest batch that accepts no more writes. */
    @Nullable
    WriteBatch newestClosed() {
        synchronized (lock) {
            WriteBatch newest = null;
            for (WriteBatch batch : contents.batches()) {
                if (batch.isClosed()) {
                    newest = batch;
                }
            }
            return newest;
        }
    }
}
