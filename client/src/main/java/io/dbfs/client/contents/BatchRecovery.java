package io.dbfs.client.contents;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.model.StoredChunk;
import io.dbfs.client.takeover.InheritedBatch;
import io.dbfs.client.takeover.KeptBatch;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits one batch of an earlier daemon. Chunks that it had stored are used as they are, and the bytes that are still in shared memory
 * are stored now. If it had sent the commit, the new one has the same operation id, so the cluster applies only one of them. Blocks.
 */
final class BatchRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(BatchRecovery.class);

    private final InheritedBatch batch;
    private final BiFunction<Intent, ContentsCommand, Supplier<ContentsOutcome>> cluster;
    private final HomeCluster home;
    private final FileDurability durability;
    private final WriteLimits limits;

    /** Separate from the mount's write buffer, so that concurrent recoveries never wait for each other. It holds one chunk. */
    private final BufferPool pool = BufferPool.of(Long.MAX_VALUE);

    /** The bytes of the batch's log from a position on. */
    private record Logged(long position) implements ExtentSource.Uncommitted {
        @Override
        public ExtentSource skip(long bytes) {
            return new Logged(position + bytes);
        }

        @Override
        public boolean continues(ExtentSource before, long length) {
            return before instanceof Logged other && other.position + length == position;
        }
    }

    BatchRecovery(
            InheritedBatch batch,
            HomeCluster home,
            FileDurability durability,
            WriteLimits limits,
            BiFunction<Intent, ContentsCommand, Supplier<ContentsOutcome>> cluster) {
        this.cluster = cluster;
        this.batch = batch;
        this.home = home;
        this.durability = durability;
        this.limits = limits;
    }

    /**
     * Commits the batches of one file, oldest first, and waits for their cluster for as long as it takes. If one is refused, the rest is
     * dropped and the error is recorded.
     */
    static void commitAll(
            List<InheritedBatch> batches, Function<InheritedBatch, BatchRecovery> recovery, WriteErrors errors) {
        int done = 0;
        try {
            for (InheritedBatch batch : batches) {
                recovery.apply(batch).commitOrRenew();
                batch.end();
                done++;
            }
        } catch (FsException e) {
            if (e.isUnanswered()) {
                throw e;
            }
            LOG.error(
                    "data written to {} before the restart is lost; fsync and close report it: {}",
                    batches.get(0).inode(),
                    e.getMessage());
            errors.add(e.errno() == Errno.ENOSPC ? e : new FsException(Errno.EIO, String.valueOf(e.getMessage()), e));
            // Newest first, so that a further crash does not commit a batch without those before it.
            for (int last = batches.size() - 1; last >= done; last--) {
                batches.get(last).end();
            }
        }
    }

    private <T> T untilAnswered(Supplier<T> step) {
        for (int attempt = 0; ; attempt++) {
            try {
                return step.get();
            } catch (FsException e) {
                if (e.errno() != Errno.ETIMEDOUT) {
                    throw e;
                }
                LOG.warn("the takeover is waiting for the cluster of {}: {}", batch.inode(), e.getMessage());
                home.deadline().backOff(attempt, e);
            }
        }
    }

    /** Stores all bytes again if the cluster does not accept their chunks. */
    private void commitOrRenew() {
        try {
            commit(/* keepsChunks= */ true);
        } catch (FsException refused) {
            if (!BatchCommitter.mayConcernChunks(refused)) {
                throw refused;
            }
            home.placements().expire();
            commit(/* keepsChunks= */ false);
        }
    }

    /** @throws FsException if the data is incomplete or is refused */
    private void commit(boolean keepsChunks) {
        if (batch.writes().isEmpty()
                || batch.commit().takeEarlier(RecordKind.DEFERRED_CONTENTS, 0).isPresent()) {
            // Deferred contents have reached the cluster with the journal.
            return;
        }
        List<Extent> located = locate();
        List<Extent> stored = located.stream()
                .filter(piece -> piece.source() instanceof ExtentSource.Stored)
                .toList();
        List<Extent> inMemory = located.stream()
                .filter(piece -> piece.source() instanceof ExtentSource.Inline)
                .toList();
        List<Extent> extents = new ArrayList<>(keepsChunks ? stored : storeAgain(stored));
        extents.addAll(
                inMemory.stream().mapToLong(Extent::length).sum() <= limits.inlineBytes() ? inMemory : store(inMemory));
        extents.sort(Comparator.comparingLong(Extent::offset));
        ContentsCommand.Durability synced = untilAnswered(() -> sync(keepsChunks ? stored : List.of()));
        ContentsCommand.NewData data = new ContentsCommand.NewData(
                chunksOf(extents).stream().map(durability::confirmedFirst).toList(),
                extents,
                batch.timeNanos(),
                synced);
        ContentsCommand command = batch.isAppended()
                ? new ContentsCommand.Append(batch.inode(), data)
                : new ContentsCommand.Commit(batch.inode(), data, 0, batch.atimeNanos(), batch.mtimeNanos());
        Supplier<ContentsOutcome> request = untilAnswered(() -> cluster.apply(batch.commit(), command));
        var _ = untilAnswered(request);
    }

    /** Returns the file's new extents, each in one segment or stored chunk. Those of an appended batch begin at offset 0. */
    private List<Extent> locate() {
        RangeMap written = new RangeMap();
        for (InheritedBatch.Write write : batch.writes()) {
            written.put(
                    batch.isAppended() ? written.end() : write.offset(), write.length(), new Logged(write.position()));
        }
        RangeMap log = new RangeMap();
        batch.log().forEach(part -> log.put(part.offset(), part.length(), part.source()));
        List<Extent> located = new ArrayList<>();
        for (Extent piece : written.select(any -> true)) {
            long from = ((Logged) piece.source()).position();
            List<Extent> parts = new ArrayList<>();
            log.forEach(
                    from,
                    from + piece.length(),
                    part -> parts.add(new Extent(piece.offset() + part.offset() - from, part.length(), part.source())));
            if (parts.stream().mapToLong(Extent::length).sum() < piece.length()) {
                throw new FsException(Errno.ENOSPC, "a part of the data was dropped for lack of space");
            }
            located.addAll(parts);
        }
        return located;
    }

    /** Copies extents into new chunks, with one of their old chunks in memory at a time. */
    private List<Extent> storeAgain(List<Extent> extents) {
        List<Extent> copied = new ArrayList<>();
        for (List<Extent> pieces : extents.stream()
                .collect(Collectors.groupingBy(piece -> sourceOf(piece).chunk().chunk()))
                .values()) {
            ExtentSource.Stored old = sourceOf(pieces.get(0));
            durability.forget(old.chunk().chunk());
            ByteBuffer bytes = untilAnswered(() -> home.readBack(old.chunk(), old.chunkLength()));
            copied.addAll(store(pieces.stream()
                    .map(piece -> new Extent(
                            piece.offset(),
                            piece.length(),
                            new ExtentSource.Inline(bytes, sourceOf(piece).from())))
                    .toList()));
        }
        return copied;
    }

    private static ExtentSource.Stored sourceOf(Extent stored) {
        return (ExtentSource.Stored) stored.source();
    }

    /** Stores bytes from memory durably, in as few chunks as possible, and returns the extents that refer to these. */
    private List<Extent> store(List<Extent> inMemory) {
        List<Extent> stored = new ArrayList<>();
        Deque<Extent> rest = new ArrayDeque<>(inMemory);
        while (!rest.isEmpty()) {
            int capacity = untilAnswered(home.placements()::chunkSizeBytes);
            KeptBatch.Chunk unkept =
                    new KeptBatch(KeptStore.NONE, batch.inode(), /* appended= */ false).addChunk(capacity);
            ChunkBuffer buffer = new ChunkBuffer(capacity, ChunkBuffer.LARGE_SEGMENT_BYTES, home, unkept);
            RangeMap pieces = fill(buffer, rest);
            buffer.freeze();
            ChunkPlacement chunk = untilAnswered(buffer.delivery::await);
            for (Extent piece : pieces.select(any -> true)) {
                int from = ((Buffered) piece.source()).from();
                stored.add(new Extent(
                        piece.offset(), piece.length(), new ExtentSource.Stored(chunk, buffer.length(), from)));
            }
            buffer.release(pool);
        }
        return stored;
    }

    /** Moves as many bytes into a buffer as fit, and returns where they belong. */
    private RangeMap fill(ChunkBuffer buffer, Deque<Extent> rest) {
        RangeMap pieces = new RangeMap();
        while (!rest.isEmpty() && buffer.room() > 0) {
            Extent piece = rest.removeFirst();
            int count = (int) Math.min(piece.length(), buffer.room());
            if (count < piece.length()) {
                rest.addFirst(piece.clip(piece.offset() + count, piece.end()));
            }
            ExtentSource.Inline source = (ExtentSource.Inline) piece.source();
            var _ = pool.reserve(buffer.required(count));
            pieces.put(
                    piece.offset(),
                    count,
                    new Buffered(buffer, buffer.append(source.bytes().slice(source.from(), count), pool)));
        }
        return pieces;
    }

    /** Waits until the chunks that the earlier daemon has stored are on a disk, which must precede their commit. */
    private ContentsCommand.Durability sync(List<Extent> stored) {
        stored.forEach(piece -> durability.stored(sourceOf(piece).chunk()));
        List<ChunkId> chunks = chunksOf(stored).stream().map(StoredChunk::chunk).toList();
        if (batch.commit().hasEarlierEffects()) {
            // The earlier daemon has already waited for the sync. If its commit was applied, the chunks may have been
            // deleted since.
            durability.probe(chunks);
            return ContentsCommand.Durability.NONE;
        }
        durability.awaitOneReplica(chunks);
        return durability.state();
    }

    private static List<StoredChunk> chunksOf(List<Extent> extents) {
        Map<ChunkId, StoredChunk> chunks = new LinkedHashMap<>();
        for (Extent extent : extents) {
            if (extent.source() instanceof ExtentSource.Stored stored) {
                ChunkPlacement chunk = stored.chunk();
                List<NodeId> replicas =
                        chunk.replicas().stream().map(ChunkReplica::node).toList();
                chunks.putIfAbsent(
                        chunk.chunk(),
                        new StoredChunk(chunk.chunk(), stored.chunkLength(), replicas, chunk.capability()));
            }
        }
        return List.copyOf(chunks.values());
    }
}
