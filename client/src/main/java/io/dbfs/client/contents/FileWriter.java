package io.dbfs.client.contents;

import io.dbfs.client.contents.BatchCommitter.Goal;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.takeover.InheritedBatch;
import io.dbfs.common.ClusterId;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Write-back for one file: buffers data in memory, uploads chunks while they fill, and commits in batches. Thread-safe. Writes
 * block while the buffer memory is full, flushes while nodes or the cluster are slow.
 *
 * <p>A timeout never drops data. The file is then <em>stalled</em>, and the {@link Flusher} repeats its commits until they are answered.
 */
public final class FileWriter {
    private static final Logger LOG = LoggerFactory.getLogger(FileWriter.class);

    /** Longer writes are split. */
    private static final int PART_BYTES_MAX = 1 << 20;
    /** How long a writer waits for running uploads to free memory before it triggers a commit of all files. */
    private static final long RELEASE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final InodeId inode;
    private final FileState file;
    private final HomeCluster home;
    private final Flusher flusher;
    private final BufferPool pool;
    private final WriteLimits limits;
    private final TimeSource time;
    private final KeptStore store;
    private final BatchCommitter committer;

    /** The batches that a call has stopped waiting for. The file is stalled until they are committed or refused. */
    private final AwaitedBatches backlog = new AwaitedBatches();

    private final AwaitedBatches written = new AwaitedBatches();

    public FileWriter(
            InodeId inode,
            FileState file,
            HomeCluster home,
            BatchCommitter committer,
            Flusher flusher,
            BufferPool pool,
            WriteLimits limits,
            TimeSource time,
            KeptStore store) {
        this.inode = inode;
        this.file = file;
        this.home = home;
        this.flusher = flusher;
        this.pool = pool;
        this.limits = limits;
        this.time = time;
        this.store = store;
        this.committer = committer;
    }

    /** Writes all of {@code source}. */
    public void write(Intent intent, long offset, ByteBuffer source, WriteMode mode) {
        int end = source.limit();
        long position = offset;
        long knownErrors = file.errors().count();
        while (source.position() < end) {
            int count = Math.min(end - source.position(), PART_BYTES_MAX);
            source.limit(source.position() + count);
            writePart(intent, position, source, mode, knownErrors);
            position += count;
        }
    }

    private void writePart(Intent intent, long offset, ByteBuffer part, WriteMode mode, long knownErrors) {
        // The first call sends a request.
        int chunkSizeBytes = home.placements().chunkSizeBytes();
        CallDeadline deadline = home.deadline();
        if (isStalled() && pool.isHalfFull()) {
            // The other half is for files whose servers are available.
            flush();
        }
        while (true) {
            WriteResult result = file.writes().write(intent, mode, offset, part, chunkSizeBytes, knownErrors);
            if (result.isCommitDue()) {
                flusher.commitSoon(this);
            }
            if (result instanceof WriteResult.Accepted accepted) {
                flusher.dirty(this);
                if (!isStalled()) {
                    send(accepted);
                }
                return;
            }
            awaitRoom(result, deadline);
        }
    }

    private void awaitRoom(WriteResult refused, CallDeadline deadline) {
        ThreadOperation operation = ThreadOperation.current();
        operation.waitFor("write-back of earlier data", null);
        try {
            if (refused instanceof WriteResult.TooManyBatches queue) {
                if (isStalled()) {
                    commitClosed();
                }
                deadline.awaitDone("earlier commits of the file", queue.oldest().done());
            } else if (refused instanceof WriteResult.BufferFull buffer) {
                deadline.await("room in the write buffer", (timeout, unit) -> awaitRoom(buffer, unit.toNanos(timeout)));
            }
        } finally {
            operation.proceed();
        }
    }

    private boolean awaitRoom(WriteResult.BufferFull refused, long leftNanos) throws InterruptedException {
        // A commit seals the current chunk early, so a writer that is merely faster than the nodes first waits for the
        // running uploads.
        long uploadWaitNanos = refused.isReleasing() ? Math.min(leftNanos, RELEASE_NANOS_MAX) : 0;
        if (pool.awaitRoom(refused.requiredBytes(), uploadWaitNanos)) {
            return true;
        }
        // Otherwise data of files that are never flushed would keep the memory full.
        flusher.commitAll();
        return pool.awaitRoom(refused.requiredBytes(), leftNanos - uploadWaitNanos);
    }

    private void send(WriteResult.Accepted accepted) {
        if (accepted.sendable().size() == 1
                && accepted.sendable().get(0).frozen() <= WriteLimits.PACKED_BYTES_MAX
                && committer.fitsPack(accepted.batch())) {
            return;
        }
        for (ChunkBuffer buffer : accepted.sendable()) {
            try {
                buffer.delivery.send(buffer.frozen());
                if (buffer.isFull()) {
                    CompletableFuture<Void> _ =
                            buffer.delivery.seal(/* sync= */ false).thenAccept(stored -> flusher.release(file, buffer));
                }
            } catch (FsException e) {
                if (e.isUnanswered()) {
                    // The write has been accepted, and its commit continues the upload.
                    stall(e);
                    return;
                }
                committer.failAt(accepted.batch(), buffer, e);
                throw e;
            }
        }
    }

    /** Returns whether contents of this size would be deferred under a directory lease. */
    public boolean canDefer(long sizeBytes) {
        return sizeBytes <= limits.inlineBytes() && home.contents().canDefer(inode);
    }

    /** Adds times to a pending commit; false when there is none. */
    public boolean setTimesWithCommit(OptionalLong atimeNanos, OptionalLong mtimeNanos) {
        return file.writes().setTimesWithCommit(atimeNanos, mtimeNanos);
    }

    /**
     * Commits everything written before. Losses are recorded in the {@link FileState}.
     *
     * @throws FsException after a timeout
     */
    public void flush() {
        commit(file.writes().newest(), Goal.VISIBLE);
    }

    /** Starts a {@link #flush} in the background. */
    public void startFlush() {
        if (file.writes().isDirty()) {
            flusher.flushSoon(this);
        }
    }

    /** Returns a future that completes when everything written so far is committed or refused. */
    public CompletableFuture<Void> committed() {
        if (file.writes().isDirty()) {
            written.addAll(file.writes());
        }
        return written.done();
    }

    /**
     * Flushes the file and makes all its committed data durable.
     *
     * @throws FsException after a timeout, or if committed data cannot be made durable
     */
    public void sync() {
        commit(file.writes().newest(), Goal.DURABLE);
    }

    /** Commits everything written before, or else adds it to the {@link #backlog}. Does not wait if the file is already stalled. */
    public void flushOrDefer() {
        if (isStalled()) {
            backlog.addAll(file.writes());
            return;
        }
        try {
            flush();
        } catch (FsException e) {
            if (!e.isUnanswered()) {
                throw e;
            }
        }
    }

    private void commit(@Nullable WriteBatch last, Goal goal) {
        try {
            committer.commit(last, goal);
        } catch (FsException e) {
            if (e.isUnanswered() && file.writes().isDirty()) {
                stall(e);
            }
            throw e;
        }
    }

    private void stall(FsException timeout) {
        if (!isStalled()) {
            LOG.warn("data written to {} is kept in memory until the servers respond: {}", inode, timeout.getMessage());
        }
        backlog.addAll(file.writes());
        flusher.dirty(this);
    }

    /** Returns a future that completes when the data of all flushes that have timed out is committed or refused. */
    public CompletableFuture<Void> backlog() {
        return backlog.done();
    }

    public boolean isStalled() {
        return !backlog.done().isDone();
    }

    ClusterId cluster() {
        return home.id();
    }

    String describeCluster() {
        return home.contents().describe();
    }

    /** Whether everything that this writer has committed is known to be as durable as after an fsync. Does not block. */
    public boolean isDurable() {
        return committer.isDurable();
    }

    /** Commits the batches that an earlier daemon has left. Must precede all writes. Errors are recorded in the {@link FileState}. */
    public void recover(List<InheritedBatch> batches) {
        committer.recover(batches);
    }

    /** Like {@link #flush}, called by the timer. */
    void commitInBackground() {
        commit(file.writes().newestComplete(), Goal.VISIBLE);
    }

    /** Commits only the batches that are closed to writes. */
    void commitClosed() {
        commit(file.writes().newestClosed(), Goal.VISIBLE);
    }

    /** Changes size, times or flags at the cluster, in order with this file's commits. */
    public void change(Intent intent, ContentsChange change) {
        // A successor could not determine whether a truncation came before or after the writes that it inherits.
        if (file.writes().hasAppended() || change.sizeBytes().isEmpty() || store.isKept()) {
            flush();
        }
        committer.change(intent, change);
    }

    /** Makes a range a hole, in order with this file's commits. Extends the file unless {@code keepsSize}. */
    public void zero(Intent intent, long offset, long length, boolean keepsSize) {
        flush();
        committer.zero(intent, offset, length, keepsSize ? 0 : offset + length);
    }

    /** Extends the file to at least this length. */
    public void extend(Intent intent, long end) {
        flush();
        committer.zero(intent, end, 0, end);
    }

    /**
     * Copies a range of a file in the same cluster by sharing its chunks, after both files are committed.
     *
     * @return copied bytes; fewer than requested at the end of the source, or after the timeout
     */
    public long copyFrom(Intent intent, InodeId source, long sourceEpoch, long from, long to, long length) {
        long deadline = time.monotonicNanos() + limits.timeout().toNanos();
        long done = 0;
        while (done < length && (done == 0 || time.monotonicNanos() - deadline < 0)) {
            ContentsOutcome step =
                    committer.copyFrom(intent, source, sourceEpoch, from + done, to + done, length - done);
            done += step.clonedBytes();
            ThreadOperation.current().progressed();
            if (step.cloneComplete()) {
                break;
            }
        }
        return done;
    }

    /** Start of the oldest uncommitted batch, by the monotonic clock; empty if everything is committed. */
    OptionalLong dirtySinceNanos() {
        return file.writes().dirtySinceNanos();
    }

    InodeId inode() {
        return inode;
    }

    /** Batches of a file, with one future for all of them. Thread-safe. */
    private static final class AwaitedBatches {
        private List<CompletableFuture<Void>> batches = List.of();
        private volatile CompletableFuture<Void> done = CompletableFuture.completedFuture(null);

        /** Adds all uncommitted batches of the file. */
        synchronized void addAll(LocalWrites writes) {
            List<CompletableFuture<Void>> current =
                    writes.batches().stream().map(WriteBatch::done).toList();
            if (!current.equals(batches)) {
                batches = current;
                done = CompletableFuture.allOf(current.toArray(CompletableFuture[]::new));
            }
        }

        /** Returns a future that completes when the batches are committed or refused. */
        CompletableFuture<Void> done() {
            return done;
        }
    }
}
