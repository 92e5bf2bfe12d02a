package io.dbfs.client.contents;

import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.takeover.KeptBatch;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.takeover.Intent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writes to one file that are committed together. Guarded by the lock of its {@link FileState}, except for public methods. */
final class WriteBatch {
    /** A commit has at most about twice as many extents. */
    private static final int WRITES_MAX = 8_192;
    /** Shorter buffers are not uploaded yet, because they may fit inline or be overwritten in place. */
    private static final int SENT_FROM_BYTES = ChunkBuffer.SMALL_SEGMENT_BYTES + ChunkBuffer.LARGE_SEGMENT_BYTES;

    /**
     * The bytes charged to the write buffer for each uncommitted extent. This is four times its heap size, so that tiny
     * scattered writes cannot use more heap than 25 % of the buffer's size.
     */
    private static final int EXTENT_CHARGE_BYTES = 512;

    /** Extents are charged in groups of this many, so that most writes need no reservation. */
    private static final int EXTENTS_PER_CHARGE = 128;

    /** Whether data is written at fixed offsets, or at the end of the file at the time of the commit. */
    enum Kind {
        POSITIONED,
        APPENDED
    }

    private final Kind kind;
    private final HomeCluster home;
    private final KeptBatch kept;
    private final List<ChunkBuffer> logs = new ArrayList<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final long begunNanos;
    private long start;
    private long bytes;
    private long minSize;
    private long timeNanos;
    private OptionalLong setMtimeNanos = OptionalLong.empty();
    private OptionalLong setAtimeNanos = OptionalLong.empty();
    private int writes;
    private int unchargedExtents;
    private int chargedBytes;
    private boolean closed;
    /** The batch's extents, once a later batch can replace them in the overlay; null until then. */
    private @Nullable RangeMap ownExtents;

    /**
     * {@code start}: the file's size when an appended batch begins. {@code begunNanos}: start of the batch by the monotonic
     * clock. {@code timeNanos}: the same moment since the epoch.
     */
    WriteBatch(Kind kind, long start, long begunNanos, long timeNanos, HomeCluster home, KeptBatch kept) {
        this.kept = kept;
        this.kind = kind;
        this.start = start;
        this.begunNanos = begunNanos;
        this.timeNanos = timeNanos;
        this.home = home;
    }

    Kind kind() {
        return kind;
    }

    long begunNanos() {
        return begunNanos;
    }

    /** Expected offset of an appended batch. */
    long start() {
        return start;
    }

    /** Moves an appended batch, because another mount appended first. */
    void move(long delta) {
        start += delta;
    }

    /** All bytes written, including those overwritten since. */
    long bytes() {
        return bytes;
    }

    List<ChunkBuffer> logs() {
        return logs;
    }

    /** Whether the open batch accepts a write of this kind. */
    boolean accepts(Kind wanted, WriteLimits limits) {
        return kind == wanted && bytes < limits.batchBytes() && writes < WRITES_MAX;
    }

    /** Keeps the batch's extents before a later batch overwrites them, because an fsync may be waiting for this batch alone. */
    void keepExtents(RangeMap overlay) {
        if (kind == Kind.POSITIONED && ownExtents == null) {
            RangeMap copy = new RangeMap();
            extents(overlay).forEach(piece -> copy.put(piece.offset(), piece.length(), piece.source()));
            ownExtents = copy;
        }
    }

    /** Returns what the batch has written and not overwritten itself. */
    List<Extent> extents(RangeMap overlay) {
        return (ownExtents == null ? overlay : ownExtents).select(this::holds);
    }

    /** Whether the source is one of the batch's buffers. */
    boolean holds(ExtentSource source) {
        return source instanceof Buffered logged && logs.contains(logged.buffer());
    }

    /** Freezes and returns buffers with bytes that can be uploaded now, so that chunks are almost stored when they are full. */
    List<ChunkBuffer> freezeSendable() {
        List<ChunkBuffer> sendable = List.of();
        for (int i = 0; i < logs.size(); i++) {
            ChunkBuffer log = logs.get(i);
            boolean worthIt = logs.size() > 1 || log.length() >= SENT_FROM_BYTES;
            if (worthIt && !log.delivery.isSealed() && log.freezeComplete() > 0) {
                if (sendable.isEmpty()) {
                    sendable = new ArrayList<>(2);
                }
                sendable.add(log);
            }
        }
        return sendable;
    }

    /**
     * Dropped data.
     *
     * @param offset where it began in the file; Long.MAX_VALUE if all of it was overwritten since
     */
    record Lost(List<ChunkBuffer> logs, long offset) {}

    /** Accepts no more writes. {@link #isClosed} may be called by any thread that holds the lock. */
    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    /** The intent under which the batch is committed. Thread-safe. */
    Intent commitIntent() {
        return kept.commit();
    }

    /** Completes when the batch is committed or dropped. Thread-safe. */
    CompletableFuture<Void> done() {
        return done;
    }

    /** Bytes of the pool needed for {@code count} more bytes, in chunks of this size. */
    int required(int count, int chunkSizeBytes) {
        int required = 0;
        int rest = count;
        int first = ChunkBuffer.SMALL_SEGMENT_BYTES;
        if (!logs.isEmpty()) {
            required = last().required(count);
            rest = Math.max(0, count - last().room());
            first = ChunkBuffer.LARGE_SEGMENT_BYTES;
        }
        while (rest > 0) {
            int taken = Math.min(rest, chunkSizeBytes);
            required += ChunkBuffer.segmentBytes(taken, first);
            rest -= taken;
            first = ChunkBuffer.LARGE_SEGMENT_BYTES;
        }
        return required;
    }

    /** Returns the bytes of the pool that the next write must reserve for the extents of earlier writes. */
    int chargeDue() {
        return unchargedExtents < EXTENTS_PER_CHARGE ? 0 : unchargedExtents * EXTENT_CHARGE_BYTES;
    }

    /** Records that {@link #chargeDue} was reserved. */
    void charged(int charge) {
        chargedBytes += charge;
        unchargedExtents -= charge / EXTENT_CHARGE_BYTES;
    }

    /** Ends the batch and returns its charges to the pool, after the extents have left the overlay. */
    void end(BufferPool pool) {
        kept.end();
        pool.unreserve(chargedBytes);
        chargedBytes = 0;
    }

    private ChunkBuffer last() {
        return logs.get(logs.size() - 1);
    }

    /** Whether the buffer can still be overwritten in place from {@code at} on. */
    boolean mayOverwrite(ChunkBuffer log, int at) {
        return !closed && kind == Kind.POSITIONED && at >= log.frozen() && logs.contains(log);
    }

    /** Replaces buffered bytes with all of {@code source}; see {@link #mayOverwrite}. */
    void overwrite(Intent intent, Buffered under, ByteBuffer source, long now) {
        under.buffer().overwrite(under.from(), source);
        kept.overwrote(intent, now);
    }

    /** Appends all of {@code source}, using reserved memory, and maps it in the overlay. New chunks have this size. */
    void append(
            Intent intent,
            long offset,
            ByteBuffer source,
            int chunkSizeBytes,
            BufferPool pool,
            RangeMap overlay,
            long now) {
        long position = offset;
        long logPosition = -1;
        int extentsBefore = overlay.count();
        while (source.hasRemaining()) {
            if (logs.isEmpty() || last().room() == 0) {
                int first = logs.isEmpty() ? ChunkBuffer.SMALL_SEGMENT_BYTES : ChunkBuffer.LARGE_SEGMENT_BYTES;
                logs.add(new ChunkBuffer(chunkSizeBytes, first, home, kept.addChunk(chunkSizeBytes)));
            }
            int count = Math.min(source.remaining(), last().room());
            int from = last().append(source, pool);
            logPosition = logPosition < 0 ? last().logPosition(from) : logPosition;
            overlay.put(position, count, new Buffered(last(), from));
            position += count;
            bytes += count;
        }
        kept.wrote(intent, logPosition, offset, (int) (position - offset), now);
        writes++;
        unchargedExtents += Math.max(0, overlay.count() - extentsBefore);
    }

    /**
     * Drops {@code from}, which cannot be stored, and everything written after it.
     *
     * @return the dropped buffers, whose memory must be freed; none if they were dropped before
     */
    Lost cutAt(ChunkBuffer from, RangeMap overlay) {
        int index = logs.indexOf(from);
        if (index < 0) {
            return new Lost(List.of(), Long.MAX_VALUE);
        }
        List<ChunkBuffer> tail = logs.subList(index, logs.size());
        List<ChunkBuffer> lost = List.copyOf(tail);
        tail.clear();
        Predicate<ExtentSource> given = source -> source instanceof Buffered logged && lost.contains(logged.buffer());
        long offset =
                overlay.select(given).stream().mapToLong(Extent::offset).min().orElse(Long.MAX_VALUE);
        overlay.removeIf(given);
        lost.forEach(log -> bytes -= log.length());
        minSize = 0;
        extents(overlay).forEach(piece -> minSize = Math.max(minSize, piece.end()));
        return new Lost(lost, offset);
    }

    /** Prevents this batch from extending the file beyond {@code size}. */
    void endAt(long size) {
        if (ownExtents != null) {
            ownExtents.cut(size, Long.MAX_VALUE);
        }
        minSize = Math.min(minSize, size);
    }

    /** Records a write up to {@code end} at {@code now}, in nanoseconds since the epoch. */
    void wrote(long end, long now) {
        minSize = Math.max(minSize, end);
        timeNanos = now;
        setMtimeNanos = OptionalLong.empty();
    }

    /** Records times set explicitly by a program after its writes. */
    void setTimes(OptionalLong atimeNanos, OptionalLong mtimeNanos, long now) {
        timeNanos = now;
        if (atimeNanos.isPresent()) {
            setAtimeNanos = atimeNanos;
        }
        if (mtimeNanos.isPresent()) {
            setMtimeNanos = mtimeNanos;
        }
        kept.setTimes(setAtimeNanos, setMtimeNanos, now);
    }

    /** Records a truncation to {@code size} at {@code now}. */
    void truncated(long size, long now) {
        endAt(size);
        timeNanos = now;
        setMtimeNanos = OptionalLong.empty();
    }

    long minSize() {
        return minSize;
    }

    /** Time of the last change, in nanoseconds since the epoch. */
    long timeNanos() {
        return timeNanos;
    }

    OptionalLong setMtimeNanos() {
        return setMtimeNanos;
    }

    OptionalLong setAtimeNanos() {
        return setAtimeNanos;
    }

    /** Whether a full buffer is being stored. */
    boolean isReleasing() {
        return logs.stream().anyMatch(log -> log.isFull() && !log.isReleased());
    }

    /** Whether an upload of any buffer has started. */
    boolean isSent() {
        return logs.stream().anyMatch(log -> log.delivery.isStarted());
    }
}
