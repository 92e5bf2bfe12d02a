package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.WantedShape;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.CompactTask;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.HistoryRecord;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Finds the chunks that are too short for their erasure policy, so that compaction can merge them. A large file has many of them if it
 * was written slowly or synced often. Chunks that a snapshot may hold are left alone, because they would stay beside the new ones.
 * Thread-safe.
 */
final class ShortChunks {
    private static final int COLLECTED_MAX = 32_768;
    private static final int TASK_CHUNKS_MAX = 4096;
    /** A chunk is short if its shards take this many times the space that its bytes would take in a full chunk. */
    private static final double SHORT_FACTOR = 1.02;
    /** The label and the checksums of a shard take a further disk block. */
    private static final int SHARD_END_BYTES = 4096;

    private static final long NONE_HELD = -1;

    private final Queue<CompactTask> found = new ConcurrentLinkedQueue<>();
    private final Map<Long, Group> files = new LinkedHashMap<>();
    private int collected;
    private long after;
    private long passTicks;
    private long pauseTicks;

    /** The newest snapshot that was noticed. Clusters do not record when it was taken. */
    private long epoch;
    /** The time at which it was noticed. It may hold the chunks that were created until then. */
    private long heldUntilSeconds = NONE_HELD;
    /** All chunks up to this ID are that old, so that a pass over a large cluster only reads its newest records. */
    private long heldUpTo;

    /** The short chunks of one file. */
    private static final class Group {
        final CompactTask.Builder task = CompactTask.newBuilder();
        long liveBytes;
    }

    /** Returns the merges that wait for a node. The caller removes those that it has dealt with. */
    Queue<CompactTask> found() {
        return found;
    }

    /** Continues the search, unless its last results are still waiting. It is called once per second. */
    synchronized void tick(
            ContentsView view, SettlePolicy.Verdict settling, int chunkBytes, Predicate<ErasureShape> fits) {
        noticeSnapshots(view.history().summary(), settling.now().getEpochSecond());
        if (--pauseTicks > 0 || !found.isEmpty()) {
            return;
        }
        passTicks++;
        ContentsRecord cluster = view.cluster();
        int[] left = {ChunkScan.SCAN_PER_TICK};
        view.chunkRecords(after, (chunk, record) -> {
            if (record.getCreatedSeconds() <= heldUntilSeconds) {
                heldUpTo = after == heldUpTo ? chunk.value() : heldUpTo;
            } else if (isMovable(record)
                    && WantedShape.ofPolicies(cluster, record)
                            .filter(shape -> isShort(record.getLength(), shape, chunkBytes))
                            .filter(shape -> isSettled(cluster, record, settling) && fits.test(shape))
                            .isPresent()) {
                add(chunk, record);
            }
            after = chunk.value();
            return --left[0] > 0;
        });
        if (left[0] > 0 || collected >= COLLECTED_MAX) {
            publish(view, settling, chunkBytes);
        }
        if (left[0] > 0) {
            pauseTicks = ChunkScan.pauseAfter(passTicks);
            passTicks = 0;
            after = heldUpTo;
        }
    }

    private void noticeSnapshots(HistoryRecord history, long nowSeconds) {
        long newest = history.getOpenEpochsCount() == 0 ? 0 : history.getLastEpoch();
        if (newest == epoch) {
            return;
        }
        long known = newest == 0 ? 0 : heldUpTo;
        clear();
        epoch = newest;
        heldUntilSeconds = newest == 0 ? NONE_HELD : nowSeconds;
        heldUpTo = known;
        after = known;
    }

    /** Returns whether rewriting the extents of its owner releases the chunk. No chunk is merged twice. */
    private static boolean isMovable(ChunkRecord record) {
        return !record.getMerged()
                && !record.getPack()
                && record.getPastBytes() == 0
                && record.getSharedLiveBytes() == 0;
    }

    private static boolean isShort(int length, ErasureShape shape, int chunkBytes) {
        return length < chunkBytes
                && shape.suits(chunkBytes)
                && shardShare(shape, length) > SHORT_FACTOR * shardShare(shape, chunkBytes);
    }

    private static double shardShare(ErasureShape shape, int length) {
        return (double) (shape.shardBytes(length) + SHARD_END_BYTES) / length;
    }

    /** A policy with a short age does not wait for the data to settle. */
    private static boolean isSettled(ContentsRecord cluster, ChunkRecord record, SettlePolicy.Verdict settling) {
        return settling.isSettled(TimeUnit.SECONDS.toNanos(record.getCreatedSeconds()))
                || WantedShape.isOldEnough(cluster, record, settling.now());
    }

    private void add(ChunkId chunk, ChunkRecord record) {
        Group file = files.computeIfAbsent(record.getInode(), inode -> new Group());
        if (file.task.getSparseChunksCount() < TASK_CHUNKS_MAX) {
            long newest = Math.max(file.task.getMerge().getCreatedSeconds(), record.getCreatedSeconds());
            file.task.setInode(record.getInode()).addSparseChunks(chunk.value());
            file.task.getMergeBuilder().setCreatedSeconds(newest);
            file.liveBytes += record.getLiveBytes();
            collected++;
        }
    }

    private void publish(ContentsView view, SettlePolicy.Verdict settling, int chunkBytes) {
        files.values().stream()
                .filter(file -> file.liveBytes >= chunkBytes || isLastMerge(file, view, settling, chunkBytes))
                .forEach(file -> found.add(file.task.build()));
        files.clear();
        collected = 0;
    }

    /** Chunks that do not fill a whole one are merged when a large file has stopped growing. */
    private static boolean isLastMerge(Group file, ContentsView view, SettlePolicy.Verdict settling, int chunkBytes) {
        if (file.task.getSparseChunksCount() < 2) {
            return false;
        }
        FileAttributes attributes = view.attributes(new InodeId(file.task.getInode()));
        return attributes.getAllocatedBytes() >= chunkBytes && settling.isSettled(attributes.getCtimeNanos());
    }

    synchronized void clear() {
        found.clear();
        files.clear();
        collected = 0;
        after = 0;
        passTicks = 0;
        pauseTicks = 0;
        epoch = 0;
        heldUntilSeconds = NONE_HELD;
        heldUpTo = 0;
    }
}
