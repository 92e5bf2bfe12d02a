package io.dbfs.client.write;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.file.BatchCommit;
import io.dbfs.client.file.FileState;
import io.dbfs.client.file.WriteBatch;
import io.dbfs.client.kept.InheritedBatch;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.upload.ChunkBuffer;
import io.dbfs.client.upload.HomeCluster;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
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
final class BatchCommitter {
    private static final Logger LOG = LoggerFactory.getLogger(BatchCommitter.class);
    /** Maximum length of one hole, since lengths are ints in the protocol. */
    private static final int HOLE_BYTES_MAX = 1 << 30;

    private final InodeId inode;
    private final FileState file;
    private final HomeCluster home;
    private final WriteServices services;
    /**
     * Held across requests: one change of the file's contents at a time. Fair, for group commit: threads whose data was committed while
     * they waited return before the next commit begins.
     */
    private final ReentrantLock order = new ReentrantLock(true);
    /** Guarded by {@link #order}. */
    private final FileDurability durability;

    /** See {@link #isDurable}. Written under {@link #order}. */
    private volatile boolean durable = true;

    BatchCommitter(InodeId inode, FileState file, HomeCluster home, WriteServices services) {
        this.inode = inode;
        this.file = file;
        this.home = home;
        this.services = services;
        this.durability = new FileDurability(
                inode,
                file,
                home,
                services.durable(),
                services.limits().timeout(),
                services.time().monotonic());
    }

    /**
     * Commits all batches up to {@code last}, which takes writes until its turn comes: programs that sync at the same time share
     * commits. Batches that fail are dropped and their error is recorded. After the timeout the rest is dropped as well, so that callers
     * do not wait indefinitely.
     *
     * @param last null: everything is committed
     * @param sync also makes all committed data durable, including that of other mounts
     */
    void commit(@Nullable WriteBatch last, boolean sync) {
        if (last == null && !sync) {
            return;
        }
        long deadline =
                services.time().monotonicNanos() + services.limits().timeout().toNanos();
        inOrder(() -> {
            if (last != null) {
                commitUpTo(last, sync, deadline);
            }
            if (sync) {
                syncStored();
            }
        });
    }

    /** Whether no committed chunk is waiting for the confirmation of a node. Does not block. */
    boolean isDurable() {
        return durable;
    }

    private void commitUpTo(WriteBatch last, boolean sync, long deadline) {
        file.writes().close(last);
        while (!last.done().isDone()) {
            WriteBatch next = file.commits().oldest();
            if (next == null) {
                return;
            }
            try {
                requireTime(deadline);
                commitOrRenew(next, sync);
            } catch (FsException e) {
                fail(next, e);
            }
        }
    }

    private void syncStored() {
        try {
            durability.sync();
        } catch (FsException e) {
            file.errors().add(e);
        }
    }

    private void requireTime(long deadline) {
        if (services.time().monotonicNanos() - deadline >= 0) {
            throw new FsException(Errno.ETIMEDOUT, "timed out after earlier batches");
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
        try {
            if (!order.tryLock(services.limits().timeout().toNanos(), TimeUnit.NANOSECONDS)) {
                throw new FsException(Errno.ETIMEDOUT, "commits of " + inode + " are too slow");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "interrupted while committing " + inode);
        }
        try {
            return action.get();
        } finally {
            durable = durability.isComplete();
            order.unlock();
            services.files().budget().evictExcess();
        }
    }

    /** After a fail-over, the other cluster does not have the chunks that were written to the first: they are written again. */
    private void commitOrRenew(WriteBatch batch, boolean sync) {
        try {
            commitOne(batch, sync);
        } catch (FsException refused) {
            if (refused.errno() != Errno.ESTALE) {
                throw refused;
            }
            LOG.info("data written to {} is being stored again: {}", inode, refused.getMessage());
            home.sender().placements().expire();
            for (ChunkBuffer log : file.commits().freeze(batch)) {
                ChunkPlacement before = log.delivery.stored();
                if (before != null) {
                    durability.forget(before.chunk());
                    ChunkPlacement unused = log.delivery.storeAgain();
                }
            }
            commitOne(batch, sync);
        }
    }

    private void commitOne(WriteBatch batch, boolean sync) {
        if (durability.isFull()) {
            durability.sync();
        }
        boolean inline = file.commits().isInline(batch);
        if (!inline) {
            store(batch);
        }
        if (sync) {
            // Chunks that could not be synced now are synced after the commit, when the cluster knows them.
            durability.trySync();
        }
        BatchCommit commit = file.commits().toCommit(batch, inline);
        if (commit.isEmpty()) {
            end(batch, file.commits().discard(batch), Set.of());
            return;
        }
        durability.awaitOneReplica(commit.newChunks());
        long stamp = stamp();
        ContentsOutcome outcome = batch.commitIntent().call(() -> execute(commit.toCommand(inode, durability.state())));
        durability.committed(commit.before(), outcome.attributes());
        end(batch, file.commits().committed(batch, commit, outcome, stamp), commit.stored());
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

    /** Commits the batches that an earlier daemon has left, oldest first. If one fails, the rest is dropped and the error is recorded. */
    void recover(List<InheritedBatch> batches) {
        inOrder(() -> {
            int done = 0;
            try {
                for (InheritedBatch batch : batches) {
                    new BatchRecovery(batch, home.sender(), durability, services.limits()).commit(this::execute);
                    batch.end();
                    done++;
                }
            } catch (FsException e) {
                LOG.error(
                        "data written to {} before the restart is lost; fsync and close report it: {}",
                        inode,
                        e.getMessage());
                file.errors()
                        .add(
                                e.errno() == Errno.ENOSPC
                                        ? e
                                        : new FsException(Errno.EIO, String.valueOf(e.getMessage()), e));
                // Newest first, so that a further crash does not commit a batch without those before it.
                for (int last = batches.size() - 1; last >= done; last--) {
                    batches.get(last).end();
                }
            }
        });
    }

    /** Changes size, times or flags in order with the commits. A truncation also applies to uncommitted data. */
    void change(ContentsChange change) {
        inOrder(() -> {
            long now = services.time().epochNanos();
            long stamp = stamp();
            ContentsAttributes before = file.committed();
            ContentsAttributes after = execute(change.toCommand(now)).attributes();
            durability.committed(before, after);
            if (change.sizeBytes().isEmpty()) {
                file.commits().changed(List.of(), after, stamp);
                return;
            }
            long size = change.sizeBytes().getAsLong();
            if (size == 0) {
                durability.emptied();
            }
            file.commits().truncated(size, now, after, stamp);
        });
    }

    /** Makes [offset, offset + length) a hole, and the file at least {@code minSize} long. Everything must be committed. */
    void zero(long offset, long length, long minSize) {
        inOrder(() -> {
            List<Extent> holes = new ArrayList<>();
            for (long at = offset; at < offset + length; at += HOLE_BYTES_MAX) {
                long count = Math.min(HOLE_BYTES_MAX, offset + length - at);
                holes.add(new Extent(at, count, ExtentSource.Hole.INSTANCE));
            }
            ContentsCommand commit = new ContentsCommand.Commit(
                    inode,
                    new ContentsCommand.NewData(
                            List.of(), holes, services.time().epochNanos(), ContentsCommand.Durability.NONE),
                    minSize,
                    OptionalLong.empty(),
                    OptionalLong.empty());
            long stamp = stamp();
            ContentsAttributes before = file.committed();
            ContentsAttributes after = execute(commit).attributes();
            durability.committed(before, after);
            file.commits().changed(holes, after, stamp);
        });
    }

    /** One step of copying a range of a file in the same cluster. Everything must be committed. */
    ContentsOutcome copyFrom(InodeId source, long sourceEpoch, long from, long to, long length) {
        return inOrder(() -> {
            long stamp = stamp();
            // The source's chunks are unknown here; the returned attributes tell whether they are durable.
            ContentsOutcome outcome = execute(new ContentsCommand.Clone(
                    source,
                    sourceEpoch,
                    from,
                    inode,
                    to,
                    length,
                    services.time().epochNanos()));
            if (outcome.clonedBytes() > 0) {
                file.commits().changedUnknown(outcome.attributes(), stamp);
            }
            return outcome;
        });
    }

    /** Version stamp: take it before a request that changes the file's attributes. */
    private long stamp() {
        return services.files().contents().stamp(home.id());
    }

    /** Executes a command, unless the data was written under a lock that was lost. */
    private ContentsOutcome execute(ContentsCommand command) {
        return home.contents()
                .execute(command, services.fences().of(home.id(), inode).orElse(null));
    }
}
