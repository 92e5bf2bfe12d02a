package io.dbfs.client.contents;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.takeover.InheritedBatch;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.takeover.Intent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits a file's batches to its cluster, one at a time, oldest first, and in order with truncations and similar changes.
 * Thread-safe; blocks.
 */
public final class BatchCommitter {
    private static final Logger LOG = LoggerFactory.getLogger(BatchCommitter.class);
    /** Maximum length of one hole, since lengths are ints in the protocol. */
    private static final int HOLE_BYTES_MAX = 1 << 30;

    private final InodeId inode;
    private final FileState file;
    private final HomeCluster home;
    private final LockFences fences;
    private final ContentsCache cache;
    private final HeapBudget budget;
    private final WriteLimits limits;
    private final TimeSource time;
    /**
     * Held across requests: one change of the file's contents at a time. Fair, for group commit: threads whose data was committed while
     * they waited return before the next commit begins.
     */
    private final ReentrantLock order = new ReentrantLock(/* fair= */ true);
    /** Guarded by {@link #order}. */
    private final FileDurability durability;

    /** See {@link #isDurable}. Written under {@link #order}. */
    private volatile boolean durable = true;

    /** The commit that was sent and has no outcome yet. It is repeated unchanged before anything else. Guarded by {@link #order}. */
    private @Nullable Sent unanswered;

    /** The state that a commit must reach. */
    enum Goal {
        /** Other mounts see the data. */
        VISIBLE,
        /** All committed data is also durable, including that of other mounts. */
        DURABLE
    }

    /** @param stamp was taken before the first attempt */
    private record Sent(WriteBatch batch, BatchCommit commit, long stamp, Supplier<ContentsOutcome> request) {}

    public BatchCommitter(
            InodeId inode,
            FileState file,
            HomeCluster home,
            DurableVersions versions,
            LockFences fences,
            ContentsCache cache,
            HeapBudget budget,
            WriteLimits limits,
            TimeSource time) {
        this.inode = inode;
        this.file = file;
        this.home = home;
        this.fences = fences;
        this.cache = cache;
        this.budget = budget;
        this.limits = limits;
        this.time = time;
        this.durability = new FileDurability(inode, file, home, versions, time.monotonic());
    }

    /**
     * Commits all batches up to {@code last}, which takes writes until its turn comes: programs that sync at the same time share
     * commits. A batch that is refused is dropped, and its error is recorded.
     *
     * @param last null: everything is committed
     * @throws FsException after a timeout, which keeps the remaining batches; or if committed data cannot be made durable
     */
    void commit(@Nullable WriteBatch last, Goal goal) {
        if (last == null && goal == Goal.VISIBLE) {
            return;
        }

        inOrder(() -> {
            if (last != null) {
                commitUpTo(last, goal);
            }
            if (goal == Goal.DURABLE) {
                durability.sync();
            }
        });
    }

    /** Whether no committed chunk is waiting for the confirmation of a node. Does not block. */
    boolean isDurable() {
        return durable;
    }

    private void commitUpTo(WriteBatch last, Goal goal) {
        file.writes().close(last);
        while (!last.done().isDone()) {
            WriteBatch next = file.commits().oldest();
            if (next == null) {
                return;
            }
            try {

                commitOrRenew(next, goal);
            } catch (FsException e) {
                if (e.isUnanswered()) {
                    throw e;
                }
                durability.clearConfirmations();
                fail(next, e);
            }
        }
    }

    private void inOrder(Runnable action) {
        inOrder(() -> {
            action.run();
            return true;
        });
    }

    @CanIgnoreReturnValue
    private <T> T inOrder(Supplier<T> action) {
        WriteBatch oldest = file.commits().oldest();
        home.deadline().await("earlier commits of the file", order::tryLock);
        try {
            if (oldest != null && oldest.done().isDone()) {
                ThreadOperation.current().progressed();
            }
            if (unanswered != null) {
                commitUpTo(unanswered.batch(), Goal.VISIBLE);
            }
            return action.get();
        } finally {
            durable = durability.isComplete();
            order.unlock();
            budget.evictExcess();
        }
    }

    /** Returns whether a refusal can mean that the chunks belong to the other cluster of a mirror, or have expired in an outage. */
    static boolean mayConcernChunks(FsException refusal) {
        return refusal.errno() == Errno.ESTALE || refusal.errno() == Errno.EACCES;
    }

    /** Writes the chunks again if the cluster does not accept them. */
    private void commitOrRenew(WriteBatch batch, Goal goal) {
        try {
            commitOne(batch, goal);
        } catch (FsException refused) {
            if (!mayConcernChunks(refused)) {
                throw refused;
            }
            LOG.info("data written to {} is being stored again: {}", inode, refused.getMessage());
            home.placements().expire();
            for (ChunkBuffer log : file.commits().freeze(batch)) {
                ChunkPlacement before = log.delivery.stored();
                if (before != null) {
                    durability.forget(before.chunk());
                    ChunkPlacement _ = log.delivery.storeAgain(
                            file.commits().copyOf(log).orElseGet(() -> home.readBack(before, log.length())));
                }
            }
            commitOne(batch, goal);
        }
    }

    private void commitOne(WriteBatch batch, Goal goal) {
        if (unanswered != null) {
            send(unanswered);
            return;
        }
        if (durability.isFull()) {
            syncEarly(durability::sync);
        }
        boolean inline = file.commits().isInline(batch);
        if (!inline) {
            if (goal == Goal.VISIBLE && deferToPack(batch)) {
                return;
            }
            store(batch);
        }
        if (goal == Goal.DURABLE) {
            // Chunks that could not be synced now are synced after the commit, when the cluster knows them.
            syncEarly(durability::trySync);
        }
        BatchCommit commit = file.commits().toCommit(batch, inline);
        if (commit.isEmpty()) {
            end(batch, file.commits().discard(batch), Set.of());
            return;
        }
        durability.awaitOneReplica(commit.newChunks());
        ContentsCommand command = commit.toCommand(inode, durability.state(), durability::confirmedFirst);
        send(new Sent(batch, commit, stamp(), prepare(batch.commitIntent(), command)));
    }

    /** Returns whether the batch could wait for a pack with other new files, so that it needs no upload yet. */
    boolean fitsPack(WriteBatch batch) {
        return home.contents().canDeferToPack(inode)
                && file.commits()
                        .isInMemory(batch, Math.min(WriteLimits.PACKED_BYTES_MAX, PackUploader.capacity(home) / 2));
    }

    private boolean deferToPack(WriteBatch batch) {
        if (!fitsPack(batch) || fences.of(home.id(), inode).isPresent()) {
            return false;
        }
        BatchCommit commit = file.commits().toCommit(batch, /* inline= */ true);
        long stamp = stamp();
        Optional<ContentsOutcome> deferred = home.contents()
                .deferToPack(
                        batch.commitIntent(), commit.toCommand(inode, durability.state(), durability::confirmedFirst));
        deferred.ifPresent(outcome -> send(new Sent(batch, commit, stamp, () -> outcome)));
        return deferred.isPresent();
    }

    /** A failure to sync older chunks must not drop the new data. The next fsync repeats the attempt and reports the failure. */
    private void syncEarly(Runnable sync) {
        try {
            sync.run();
        } catch (FsException e) {
            if (e.isUnanswered()) {
                throw e;
            }
            LOG.warn("syncing committed data of {} failed: {}", inode, e.getMessage());
        }
    }

    private void send(Sent sent) {
        ContentsOutcome outcome;
        unanswered = sent;
        try {
            outcome = sent.request().get();
        } catch (FsException e) {
            if (!e.isUnanswered()) {
                unanswered = null;
            }
            throw e;
        }
        unanswered = null;
        ThreadOperation.current().progressed();
        BatchCommit commit = sent.commit();
        if (commit.createdVersion(outcome)) {
            durability.committed(commit.before(), outcome.attributes());
        } else {
            durability.clearConfirmations();
        }
        end(sent.batch(), file.commits().committed(sent.batch(), commit, outcome, sent.stamp()), commit.stored());
    }

    private void store(WriteBatch batch) {
        List<ChunkBuffer> logs = file.commits().freeze(batch);
        // Start all uploads before waiting for the first.
        List<ChunkBuffer> sent = untilFull(batch, logs, log -> log.delivery.startSeal());
        untilFull(batch, sent, log -> {
            ChunkPlacement stored = log.delivery.await();
            if (!log.delivery.isSynced()) {
                durability.stored(stored);
            }
        });
    }

    /** Applies the action to each buffer until one finds no space. Returns those that succeeded. */
    private List<ChunkBuffer> untilFull(WriteBatch batch, List<ChunkBuffer> logs, Consumer<ChunkBuffer> action) {
        for (int i = 0; i < logs.size(); i++) {
            try {
                action.accept(logs.get(i));
            } catch (FsException e) {
                boolean cutByWriter =
                        e.errno() == Errno.ECANCELED && !file.commits().holds(batch, logs.get(i));
                if (!cutByWriter && (i == 0 || e.errno() != Errno.ENOSPC)) {
                    throw e;
                }
                failAt(batch, logs.get(i), e);
                return logs.subList(0, i);
            }
        }
        return logs;
    }

    /** Ends a batch: frees its memory, which reads do not use any more, and abandons chunks that are not {@code committed}. */
    private void end(WriteBatch batch, List<ChunkBuffer> buffers, Set<ChunkBuffer> committed) {
        free(buffers, committed);
        batch.done().complete(null);
    }

    private void free(List<ChunkBuffer> buffers, Set<ChunkBuffer> committed) {
        // A writer may still be about to upload a buffer that was committed inline; it must not use freed memory.
        buffers.stream().filter(buffer -> !committed.contains(buffer)).forEach(buffer -> buffer.delivery.abandon());
        file.commits().release(buffers);
    }

    /** Drops data that could not be stored. If there was no space, data stored before it is still committed. */
    void failAt(WriteBatch batch, ChunkBuffer log, FsException error) {
        if (error.errno() != Errno.ENOSPC && error.errno() != Errno.ECANCELED) {
            fail(batch, error);
            return;
        }
        List<ChunkBuffer> lost = file.commits().dropFrom(batch, log, error);
        if (!lost.isEmpty()) {
            LOG.warn(
                    "{} bytes written to {} are lost, no space left; fsync and close report it: {}",
                    bytes(lost),
                    inode,
                    error.getMessage());
            free(lost, Set.of());
        }
    }

    private static long bytes(List<ChunkBuffer> buffers) {
        return buffers.stream().mapToLong(ChunkBuffer::length).sum();
    }

    /** Drops a batch after an error. Programs that have the file open get the error. */
    void fail(WriteBatch batch, FsException error) {
        if (batch.done().isDone()) {
            return;
        }
        List<ChunkBuffer> lost = file.commits().drop(batch, error);
        LOG.warn(
                "{} bytes written to {} are lost; fsync and close report it: {} {}",
                bytes(lost),
                inode,
                error.errno(),
                error.getMessage());
        end(batch, lost, Set.of());
    }

    /** See {@link BatchRecovery#commitAll}. */
    void recover(List<InheritedBatch> batches) {
        inOrder(() -> BatchRecovery.commitAll(
                batches, batch -> new BatchRecovery(batch, home, durability, limits, this::prepare), file.errors()));
    }

    /** Changes size, times or flags in order with the commits. A truncation also applies to uncommitted data. */
    void change(Intent intent, ContentsChange change) {
        inOrder(() -> {
            long now = time.epochNanos();
            long stamp = stamp();
            ContentsOutcome outcome = execute(intent, change.toCommand(now));
            if (change.sizeBytes().isEmpty()) {
                file.commits().unchanged(outcome.attributes(), stamp);
                return;
            }
            long size = change.sizeBytes().getAsLong();
            if (size == 0) {
                durability.emptied();
                file.errors().markSeen();
            }
            file.commits().truncated(size, now, outcome, stamp);
        });
    }

    /** Makes [offset, offset + length) a hole, and the file at least {@code minSize} long. Everything must be committed. */
    void zero(Intent intent, long offset, long length, long minSize) {
        inOrder(() -> {
            List<Extent> holes = new ArrayList<>();
            for (long at = offset; at < offset + length; at += HOLE_BYTES_MAX) {
                long count = Math.min(HOLE_BYTES_MAX, offset + length - at);
                holes.add(new Extent(at, count, ExtentSource.Hole.INSTANCE));
            }
            ContentsCommand commit = new ContentsCommand.Commit(
                    inode,
                    new ContentsCommand.NewData(List.of(), holes, time.epochNanos(), ContentsCommand.Durability.NONE),
                    minSize,
                    OptionalLong.empty(),
                    OptionalLong.empty());
            long stamp = stamp();
            ContentsOutcome outcome = execute(intent, commit);
            if (holes.isEmpty()) {
                file.commits().sizeSet(outcome, stamp);
            } else {
                file.commits().changed(holes, outcome.attributes(), stamp);
            }
        });
    }

    /** One step of copying a range of a file in the same cluster. Everything must be committed. */
    ContentsOutcome copyFrom(Intent intent, InodeId source, long sourceEpoch, long from, long to, long length) {
        return inOrder(() -> {
            long stamp = stamp();
            // The source's chunks are unknown here; the returned attributes show whether they are durable.
            ContentsOutcome outcome = execute(
                    intent, new ContentsCommand.Clone(source, sourceEpoch, from, inode, to, length, time.epochNanos()));
            if (outcome.clonedBytes() > 0) {
                file.commits().changedUnknown(outcome.attributes(), stamp);
            }
            return outcome;
        });
    }

    /** Version stamp: take it before a request that changes the file's attributes. */
    private long stamp() {
        return cache.stamp(home.id());
    }

    /** Executes a command, unless the data was written under a lock that was lost. */
    private ContentsOutcome execute(Intent intent, ContentsCommand command) {
        return home.contents()
                .execute(intent, command, fences.of(home.id(), inode).orElse(null));
    }

    /** As {@link #execute}, for a command that is repeated after a timeout. */
    private Supplier<ContentsOutcome> prepare(Intent intent, ContentsCommand command) {
        return home.contents()
                .prepare(intent, command, fences.of(home.id(), inode).orElse(null));
    }
}
