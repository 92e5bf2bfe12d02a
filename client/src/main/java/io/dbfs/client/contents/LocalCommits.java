package io.dbfs.client.contents;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.Extent;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.buffer.BufferPool;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prepares commits of this mount's changes to an open file, and applies their results. Thread-safe: each method is atomic with
 * respect to those of the file's {@link FileState}. Buffers returned at the end of a batch must be passed to {@link #release}
 * once no upload uses them any more.
 */
final class LocalCommits {
    private final Object lock;

    @GuardedBy("lock")
    private final FileContents contents;

    private final WriteErrors errors;
    private final InodeId inode;
    private final BufferPool pool;
    private final WriteLimits limits;
    private final KernelPages kernelPages;
    private final ContentsCache cache;

    LocalCommits(
            Object lock,
            FileContents contents,
            WriteErrors errors,
            InodeId inode,
            BufferPool pool,
            WriteLimits limits,
            KernelPages kernelPages,
            ContentsCache cache) {
        this.lock = lock;
        this.contents = contents;
        this.errors = errors;
        this.inode = inode;
        this.pool = pool;
        this.limits = limits;
        this.kernelPages = kernelPages;
        this.cache = cache;
    }

    /** The next batch to commit. */
    @Nullable
    WriteBatch oldest() {
        synchronized (lock) {
            return contents.batches().peekFirst();
        }
    }

    /** Returns whether the batch's data is sent inline with its commit. */
    boolean isInline(WriteBatch batch) {
        return isInMemory(batch, limits.inlineBytes());
    }

    /** Returns whether the batch has at most this many bytes to commit, and no upload of it has started. */
    boolean isInMemory(WriteBatch batch, int bytesMax) {
        synchronized (lock) {
            if (batch.isSent()) {
                return false;
            }
            long live = batch.bytes();
            if (batch.kind() != WriteBatch.Kind.APPENDED) {
                live = 0;
                for (Extent piece : batch.extents(contents.overlay())) {
                    live += piece.length();
                }
            }
            return live <= bytesMax;
        }
    }

    /** Freezes the batch's buffers, so that they can be stored, and returns them. */
    List<ChunkBuffer> freeze(WriteBatch batch) {
        synchronized (lock) {
            List<ChunkBuffer> buffers = List.copyOf(batch.logs());
            buffers.forEach(ChunkBuffer::freeze);
            return buffers;
        }
    }

    /** Whether the buffer is still part of the batch, and was not lost. */
    boolean holds(WriteBatch batch, ChunkBuffer buffer) {
        synchronized (lock) {
            return batch.logs().contains(buffer);
        }
    }

    /** Returns a copy of a frozen buffer's bytes, unless its memory has been freed. */
    Optional<ByteBuffer> copyOf(ChunkBuffer buffer) {
        synchronized (lock) {
            if (buffer.isReleased()) {
                return Optional.empty();
            }
            ByteBuffer copy = ByteBuffer.allocateDirect(buffer.length());
            buffer.copyOut(0, copy);
            return Optional.of(copy.flip());
        }
    }

    /** The batch as a commit. {@code inline}: with the bytes themselves; otherwise every buffer must be stored. */
    BatchCommit toCommit(WriteBatch batch, boolean inline) {
        synchronized (lock) {
            return BatchCommit.of(batch, contents.attributes(), contents.overlay(), inline);
        }
    }

    /** Applies a successful commit; {@code stamp} was taken before its request. Returns the batch's buffers. */
    List<ChunkBuffer> committed(WriteBatch batch, BatchCommit commit, ContentsOutcome outcome, long stamp) {
        synchronized (lock) {
            ContentsAttributes after = outcome.attributes();
            contents.overlay().removeIf(batch::holds);
            boolean createdVersion = commit.createdVersion(outcome);
            if (batch.kind() == WriteBatch.Kind.APPENDED
                    && (outcome.appendedAt() != batch.start() || outcome.appliedEarlier())) {
                moveAppended(outcome.appendedAt() - batch.start());
                contents.forgetExtents();
            } else if (createdVersion) {
                contents.committed(after.version(), commit.pieces());
                kernelPages.changed(inode, after.version());
            }
            contents.batches().remove(batch);
            batch.end(pool);
            cache.update(after, stamp);
            if (createdVersion) {
                contents.changed(after);
            } else {
                contents.observe(after);
            }
            return List.copyOf(batch.logs());
        }
    }

    /** Other mounts appended first: moves the data that this mount appended later. */
    @GuardedBy("lock")
    private void moveAppended(long delta) {
        for (WriteBatch later : contents.batches()) {
            if (later.kind() == WriteBatch.Kind.APPENDED) {
                List<Extent> pieces = contents.overlay().select(later::holds);
                contents.overlay().removeIf(later::holds);
                for (Extent piece : pieces) {
                    contents.overlay().put(piece.offset() + delta, piece.length(), piece.source());
                }
                later.move(delta);
            }
        }
    }

    /** Removes a batch without anything to commit. Returns its buffers. */
    List<ChunkBuffer> discard(WriteBatch batch) {
        synchronized (lock) {
            batch.close();
            contents.overlay().removeIf(batch::holds);
            contents.batches().remove(batch);
            batch.end(pool);
            contents.updateSize();
            return List.copyOf(batch.logs());
        }
    }

    /** Drops a batch whose commit was refused, and records the error. Returns its buffers. */
    List<ChunkBuffer> drop(WriteBatch batch, FsException error) {
        synchronized (lock) {
            errors.add(error);
            contents.forgetExtents();
            kernelPages.lost(inode);
            return discard(batch);
        }
    }

    /**
     * Drops a buffer that cannot be stored, and everything written after it; earlier data stays in the batch. Returns the lost
     * buffers; none if they were dropped before.
     */
    List<ChunkBuffer> dropFrom(WriteBatch batch, ChunkBuffer buffer, FsException error) {
        synchronized (lock) {
            WriteBatch.Lost lost = batch.cutAt(buffer, contents.overlay());
            if (!lost.logs().isEmpty()) {
                cutLaterBatches(batch, lost.offset());
                kernelPages.lost(inode);
                contents.updateSize();
                // The error is recorded under the same lock, so that no program can continue as if the data still
                // existed.
                errors.add(error);
            }
            return lost.logs();
        }
    }

    /**
     * If the lost data was the end of the file, also drops the data of later batches beyond it. Storing that data would
     * leave a gap of zeros that were never written.
     */
    @GuardedBy("lock")
    private void cutLaterBatches(WriteBatch batch, long lostFrom) {
        List<WriteBatch> later = new ArrayList<>();
        long end = contents.attributes().sizeBytes();
        boolean seen = false;
        for (WriteBatch other : contents.batches()) {
            if (other.kind() == WriteBatch.Kind.APPENDED) {
                // Appended data goes to the actual end of the file.
                return;
            }
            if (seen) {
                later.add(other);
            } else {
                end = Math.max(end, other.minSize());
            }
            seen |= other.equals(batch);
        }
        if (lostFrom >= end) {
            contents.overlay().cut(lostFrom, Long.MAX_VALUE);
            later.forEach(other -> other.endAt(lostFrom));
        }
    }

    /** Frees the memory of buffers that are stored or dropped. */
    void release(List<ChunkBuffer> buffers) {
        synchronized (lock) {
            buffers.forEach(buffer -> buffer.release(pool));
        }
    }

    /** Applies this mount's own truncation, also to uncommitted data. */
    void truncated(long size, long nowNanos, ContentsOutcome outcome, long stamp) {
        synchronized (lock) {
            contents.batches().forEach(batch -> batch.truncated(size, nowNanos));
            contents.overlay().cut(size, Long.MAX_VALUE);
            sizeSet(outcome, stamp);
        }
    }

    /**
     * Applies this mount's own truncation or extension, which creates a version only if it changes the size. If the cluster does
     * not report that, the cached extents and the kernel's pages keep their version, and are discarded when they are next used.
     */
    void sizeSet(ContentsOutcome outcome, long stamp) {
        synchronized (lock) {
            ContentsAttributes after = outcome.attributes();
            if (outcome.resized().isEmpty()) {
                cache.update(after, stamp);
                // This may report a loss after a failover without one, but it never hides a loss.
                contents.changed(after);
            } else if (outcome.resized().get()) {
                contents.resized(after.version(), after.sizeBytes());
                changed(after, stamp);
            } else {
                unchanged(after, stamp);
            }
        }
    }

    /**
     * Applies this mount's own command that left the contents unchanged. The version is that of an earlier change, which the
     * cached extents and the kernel's pages may lack.
     */
    void unchanged(ContentsAttributes after, long stamp) {
        synchronized (lock) {
            cache.update(after, stamp);
            contents.observe(after);
        }
    }

    /** Applies this mount's own change, which created a version with these extents. */
    void changed(List<Extent> pieces, ContentsAttributes after, long stamp) {
        synchronized (lock) {
            contents.committed(after.version(), pieces);
            changed(after, stamp);
        }
    }

    /** Applies this mount's own change, whose extents are unknown here. */
    void changedUnknown(ContentsAttributes after, long stamp) {
        synchronized (lock) {
            contents.forgetExtents();
            changed(after, stamp);
        }
    }

    @GuardedBy("lock")
    private void changed(ContentsAttributes after, long stamp) {
        kernelPages.changed(inode, after.version());
        cache.update(after, stamp);
        contents.changed(after);
    }
}
