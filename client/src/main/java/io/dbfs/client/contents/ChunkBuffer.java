package io.dbfs.client.contents;

import io.dbfs.client.takeover.KeptBatch;
import io.dbfs.common.buffer.BufferPool;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Buffers the data of one future chunk, in the order it was written, wherever it belongs in the file. Guarded by the file's lock,
 * except for bytes below {@link #frozen}: these never change again and can be uploaded without the lock.
 */
public final class ChunkBuffer {
    /** Size of a file's first segment; small, so that many small files do not exhaust the pool. */
    public static final int SMALL_SEGMENT_BYTES = 64 << 10;
    /** Size of all further segments, and of a frame sent to nodes. */
    public static final int LARGE_SEGMENT_BYTES = 256 << 10;

    private final int capacity;
    private final int firstSegmentBytes;
    private final KeptBatch.Chunk kept;
    /** An array rather than a list, so that the frozen part can be read while the rest grows. */
    private final ByteBuffer[] segments;

    private int segmentCount;
    private int length;
    private volatile int frozen;
    private volatile boolean complete;
    private boolean released;

    /** Uploads this buffer. */
    final ChunkUploader delivery;

    /** {@code capacity}: maximum length in bytes, a multiple of 64 KiB. {@code firstSegmentBytes}: size of the first segment. */
    ChunkBuffer(int capacity, int firstSegmentBytes, HomeCluster home, KeptBatch.Chunk kept) {
        this.kept = kept;
        this.capacity = capacity;
        this.firstSegmentBytes = firstSegmentBytes;
        this.segments = new ByteBuffer[2 + capacity / LARGE_SEGMENT_BYTES];
        this.delivery = new ChunkUploader(this, home);
    }

    int length() {
        return length;
    }

    /** The position of one of its bytes in the log of its batch. */
    long logPosition(int at) {
        return kept.position(at);
    }

    int room() {
        return capacity - length;
    }

    /** Bytes of the pool needed for {@code bytes} more, of which at most {@link #room} fit. */
    int required(int bytes) {
        int missing = Math.min(bytes, room()) - (allocated() - length);
        return segmentBytes(missing, segmentCount == 0 ? firstSegmentBytes : LARGE_SEGMENT_BYTES);
    }

    /** Total size of the segments needed for {@code bytes}, the first one of the given size. */
    static int segmentBytes(int bytes, int firstSegmentBytes) {
        if (bytes <= 0) {
            return 0;
        }
        int others = Math.max(0, bytes - firstSegmentBytes);
        int count = (others + LARGE_SEGMENT_BYTES - 1) / LARGE_SEGMENT_BYTES;
        return firstSegmentBytes + count * LARGE_SEGMENT_BYTES;
    }

    private int allocated() {
        return segmentCount == 0 ? 0 : firstSegmentBytes + (segmentCount - 1) * LARGE_SEGMENT_BYTES;
    }

    /** Appends as much of {@code source} as fits, using reserved memory. Returns the start position. */
    int append(ByteBuffer source, BufferPool pool) {
        int start = length;
        int end = source.limit();
        source.limit(source.position() + Math.min(source.remaining(), room()));
        while (source.hasRemaining()) {
            if (length == allocated()) {
                segments[segmentCount] =
                        kept.take(pool, length, segmentCount == 0 ? firstSegmentBytes : LARGE_SEGMENT_BYTES);
                segmentCount++;
            }
            length += copyIn(length, source);
        }
        source.limit(end);
        return start;
    }

    /** Overwrites bytes that are not frozen with all of {@code source}. */
    void overwrite(int at, ByteBuffer source) {
        int position = at;
        while (source.hasRemaining()) {
            position += copyIn(position, source);
        }
    }

    private int copyIn(int at, ByteBuffer source) {
        int index = segmentOf(at);
        ByteBuffer segment = segments[index];
        int from = at - startOf(index);
        int count = Math.min(source.remaining(), segment.capacity() - from);
        segment.put(from, source, source.position(), count);
        source.position(source.position() + count);
        return count;
    }

    /** Fills {@code target} with the bytes from {@code at} on. */
    void copyOut(int at, ByteBuffer target) {
        int position = at;
        while (target.hasRemaining()) {
            ByteBuffer part = part(position, position + target.remaining());
            position += part.remaining();
            target.put(part);
        }
    }

    /** The bytes from {@code from} to {@code to}, or to the end of the segment. */
    ByteBuffer part(int from, int to) {
        int index = segmentOf(from);
        ByteBuffer segment = segments[index];
        int start = from - startOf(index);
        return segment.slice(start, Math.min(to - from, segment.capacity() - start));
    }

    private int segmentOf(int at) {
        return at < firstSegmentBytes ? 0 : 1 + (at - firstSegmentBytes) / LARGE_SEGMENT_BYTES;
    }

    private int startOf(int index) {
        return index == 0 ? 0 : firstSegmentBytes + (index - 1) * LARGE_SEGMENT_BYTES;
    }

    /** Freezes complete segments, so that they can be uploaded. Returns the end of the frozen part. */
    int freezeComplete() {
        if (length == capacity) {
            frozen = length;
        } else if (length >= firstSegmentBytes) {
            frozen = Math.max(frozen, startOf(segmentOf(length)));
        }
        return frozen;
    }

    /** Freezes all data; nothing can be added or overwritten any more. */
    void freeze() {
        frozen = length;
        complete = true;
    }

    /** Upper bound of the chunk's length; exact once everything is frozen. */
    int lengthMax() {
        return complete ? frozen : capacity;
    }

    boolean isFull() {
        return frozen == capacity;
    }

    int frozen() {
        return frozen;
    }

    /** Returns the memory to the pool, after the chunk was stored or dropped. */
    public void release(BufferPool pool) {
        if (!released) {
            released = true;
            kept.release(pool, Arrays.asList(segments).subList(0, segmentCount), delivery.stored(), length);
            Arrays.fill(segments, null);
        }
    }

    boolean isReleased() {
        return released;
    }
}
