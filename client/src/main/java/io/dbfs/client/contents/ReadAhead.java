package io.dbfs.client.contents;

import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.BufferPool;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Read-ahead for one handle that reads sequentially. Works on chunks, which are immutable, so prefetched data stays valid when
 * the file changes. Thread-safe.
 */
public final class ReadAhead {
    /** Size of one prefetch. */
    static final int UNIT_BYTES = 1 << 20;
    /** Units per memory allocation: together long enough for huge pages. */
    public static final int UNITS_AT_ONCE = 4;

    private static final long WINDOW_FIRST_BYTES = 2 << 20;
    /** Shorter extents are left to the block cache. */
    private static final int PIECE_BYTES_MIN = BlockCache.BLOCK_BYTES;

    private final ChunkTransport transport;
    private final BufferPool pool;
    private final long windowMaxBytes;
    private final Map<Key, Unit> units = new HashMap<>();
    private final ReadPattern pattern = new ReadPattern();
    private long window;
    private long scheduledTo;
    private long limit = Long.MAX_VALUE;
    private boolean closed;

    private record Key(ChunkId chunk, int index) {}

    /** The prefetched range [from, to) of a chunk, which belongs at {@code fileOffset}. */
    private record Unit(SharedBuffer buffer, int from, int to, long fileOffset, CompletableFuture<Void> fetched) {}

    /**
     * @param pool provides buffers of {@link #UNIT_BYTES}
     * @param windowMaxBytes the limit of prefetched data; 0 disables read-ahead
     */
    ReadAhead(ChunkTransport transport, BufferPool pool, long windowMaxBytes) {
        this.transport = transport;
        this.pool = pool;
        this.windowMaxBytes = windowMaxBytes;
    }

    /** Prefetches nothing from this offset on. */
    public synchronized void limitTo(long end) {
        limit = end;
    }

    /** Called before the handle reads [offset, offset + length). Prefetches more if the reads are sequential. */
    void advance(long offset, int length, FileState file) {
        long from;
        long to;
        synchronized (this) {
            if (!pattern.continues(offset, length)) {
                window = 0;
                scheduledTo = 0;
                clear();
                return;
            }
            long expected = pattern.end();
            if (scheduledTo - expected >= window / 2 && window > 0) {
                return;
            }
            window = Math.min(window == 0 ? WINDOW_FIRST_BYTES : 2 * window, windowMaxBytes);
            from = Math.max(scheduledTo, expected);
            to = Math.min(expected + window, limit);
            if (to <= from) {
                return;
            }
            scheduledTo = to;
            forgetBehind(expected - ReadPattern.DISORDER_BYTES);
        }
        for (Extent piece : file.committedPieces(from, to)) {
            schedule(piece);
        }
    }

    private synchronized void schedule(Extent piece) {
        if (closed || piece.length() < PIECE_BYTES_MIN || !(piece.source() instanceof ExtentSource.Stored source)) {
            return;
        }
        int end = source.from() + (int) piece.length();
        for (int index = source.from() / UNIT_BYTES; index * UNIT_BYTES < end; index++) {
            Key key = new Key(source.chunk().chunk(), index);
            int from = Math.max(source.from() / BlockCache.BLOCK_BYTES * BlockCache.BLOCK_BYTES, index * UNIT_BYTES);
            int to = Math.min(Math.min(end, source.chunkLength()), (index + 1) * UNIT_BYTES);
            Unit existing = units.get(key);
            if (existing != null && existing.from() <= from && existing.to() >= to) {
                continue;
            }
            SharedBuffer buffer = SharedBuffer.poll(pool, UNIT_BYTES);
            if (buffer == null || !buffer.retain()) {
                return;
            }
            CompletableFuture<Void> fetched = transport
                    .read(source.chunk(), from, buffer.slice(0, to - from))
                    .whenComplete((done, failure) -> buffer.release());
            Unit replaced = units.put(key, new Unit(buffer, from, to, piece.offset() + from - source.from(), fetched));
            if (replaced != null) {
                replaced.buffer().release();
            }
        }
    }

    private void forgetBehind(long offset) {
        for (Iterator<Unit> iterator = units.values().iterator(); iterator.hasNext(); ) {
            Unit unit = iterator.next();
            if (unit.fileOffset() + unit.to() - unit.from() <= offset) {
                iterator.remove();
                unit.buffer().release();
            }
        }
    }

    /** Copies the part to {@code target} if all of it was prefetched; returns false otherwise. */
    boolean read(ReadPlan.Part part, ByteBuffer target) {
        int position = part.source().from();
        int end = position + part.length();
        while (position < end) {
            int index = position / UNIT_BYTES;
            int partEnd = Math.min(end, (index + 1) * UNIT_BYTES);
            Unit unit = hold(new Key(part.source().chunk().chunk(), index), position, partEnd);
            if (unit == null) {
                return false;
            }
            try {
                Fetch.await(unit.fetched());
                int at = target.position() + position - part.source().from();
                target.slice(at, partEnd - position)
                        .put(unit.buffer().slice(position - unit.from(), partEnd - position));
            } catch (FsException e) {
                // The caller reads the part again and reports the error.
                return false;
            } finally {
                unit.buffer().release();
            }
            position = partEnd;
        }
        return true;
    }

    private synchronized @Nullable Unit hold(Key key, int from, int to) {
        Unit unit = units.get(key);
        return unit != null
                        && unit.from() <= from
                        && unit.to() >= to
                        && unit.buffer().retain()
                ? unit
                : null;
    }

    private void clear() {
        List.copyOf(units.values()).forEach(unit -> unit.buffer().release());
        units.clear();
    }

    /** Stops the read-ahead and releases its buffers. */
    public synchronized void close() {
        closed = true;
        clear();
    }
}
