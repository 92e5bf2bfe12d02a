package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.common.ChunkId;
import io.dbfs.common.config.BackgroundTimer;
import io.dbfs.proto.ChunkRecord;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/**
 * Finds the chunks that have to be moved or converted. Chunks age without any command, so the records are scanned repeatedly,
 * and a new leader needs no stored state. Thread-safe, and no lock is held while records are read.
 */
final class ChunkScan {
    static final int SCAN_PER_TICK = 5000;
    private static final int QUEUED_MAX = 1024;
    private static final int OFFERED_MAX = 64;

    /** The pause after a pass, in ticks for each tick that it has taken. */
    private static final int PAUSE_FACTOR = 10;

    private static final long PAUSE_TICKS_MAX =
            BackgroundTimer.REBALANCE_PAUSE.duration().toSeconds();

    private final Source source;
    private final int perTick;
    private final boolean pauses;
    private final Set<ChunkId> queued = new LinkedHashSet<>();

    /** The records of these chunks may not show their last move yet. */
    private final Set<ChunkId> justMoved = new HashSet<>();

    private long after;
    private long passTicks;
    private long pauseTicks;
    private long overflowedInPass;
    private long overflowed;

    private interface Source {
        void visit(ContentsView view, long after, BiPredicate<ChunkId, ChunkRecord> visitor);
    }

    private ChunkScan(Source source, int perTick, boolean pauses) {
        this.source = source;
        this.perTick = perTick;
        this.pauses = pauses;
    }

    static ChunkScan ofAll() {
        return new ChunkScan(ContentsView::chunkRecords, SCAN_PER_TICK, /* pauses= */ true);
    }

    /** Returns a scan of the chunks with one rank in the repair index, which never pauses. */
    static ChunkScan ofDegraded(int rank) {
        return new ChunkScan(
                (view, after, visitor) -> view.belowCopies(
                        rank,
                        after,
                        chunk -> visitor.test(chunk, view.chunk(chunk).orElseThrow())),
                RepairScan.SCAN_MAX,
                /* pauses= */ false);
    }

    /** What a chunk needs. */
    enum Need {
        NOTHING,
        MOVE,
        /** No suitable disk has room. */
        SPACE
    }

    /** Scans the next chunks. It is called once per second. */
    void tick(ContentsView view, BiFunction<ChunkId, ChunkRecord, Need> needs) {
        for (ChunkId chunk : beginTick()) {
            if (view.chunk(chunk).map(record -> needs.apply(chunk, record)).orElse(Need.NOTHING) != Need.MOVE) {
                postpone(chunk);
            }
        }
        nextPosition().ifPresent(start -> {
            int[] left = {perTick};
            boolean[] isAtEnd = {true};
            source.visit(view, start, (chunk, record) -> {
                isAtEnd[0] = add(chunk, needs.apply(chunk, record)) && --left[0] > 0;
                return isAtEnd[0];
            });
            if (isAtEnd[0]) {
                endPass();
            }
        });
    }

    private synchronized List<ChunkId> beginTick() {
        justMoved.clear();
        return List.copyOf(queued);
    }

    /** Returns the chunk after which this tick continues, unless the scan is paused. */
    private synchronized OptionalLong nextPosition() {
        if (--pauseTicks > 0 || queued.size() >= QUEUED_MAX) {
            return OptionalLong.empty();
        }
        passTicks++;
        return OptionalLong.of(after);
    }

    /** Returns whether the queue has room for more. */
    private synchronized boolean add(ChunkId chunk, Need need) {
        after = chunk.value();
        if (need == Need.MOVE) {
            queued.add(chunk);
        } else if (need == Need.SPACE) {
            overflowedInPass++;
        }
        return queued.size() < QUEUED_MAX;
    }

    private synchronized void endPass() {
        overflowed = overflowedInPass;
        pauseTicks = pauses ? pauseAfter(passTicks) : 0;
        restart();
    }

    /** Returns the ticks to wait after a pass over all chunks. */
    static long pauseAfter(long passTicks) {
        return Math.min(PAUSE_TICKS_MAX, passTicks * PAUSE_FACTOR);
    }

    /** Returns some queued chunks, and different ones in the next call. */
    synchronized List<ChunkId> next() {
        List<ChunkId> offered = queued.stream()
                .filter(chunk -> !justMoved.contains(chunk))
                .limit(OFFERED_MAX)
                .toList();
        offered.forEach(queued::remove);
        queued.addAll(offered);
        return offered;
    }

    synchronized boolean hasQueued() {
        return !queued.isEmpty();
    }

    synchronized void finished(ChunkId chunk) {
        if (queued.contains(chunk)) {
            justMoved.add(chunk);
        }
    }

    /** Leaves a chunk to the next pass, so that failing moves cannot fill the queue. */
    synchronized void postpone(ChunkId chunk) {
        queued.remove(chunk);
    }

    /** The chunks that wait or are moving, and whether the scan may find more. */
    record Backlog(Set<ChunkId> chunks, boolean isPartial) {}

    synchronized Backlog backlog() {
        return new Backlog(Set.copyOf(queued), after != 0);
    }

    synchronized long overflowed() {
        return Math.max(overflowed, overflowedInPass);
    }

    private void restart() {
        after = 0;
        passTicks = 0;
        overflowedInPass = 0;
    }

    synchronized void clear() {
        restart();
        queued.clear();
        pauseTicks = 0;
        overflowed = 0;
    }
}
