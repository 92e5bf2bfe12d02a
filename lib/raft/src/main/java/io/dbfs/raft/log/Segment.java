package io.dbfs.raft.log;

import io.dbfs.raft.DamagedStorageException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A file of records, and their offsets. Guarded by the log's lock. */
final class Segment implements Closeable {
    private static final int OFFSETS_INITIAL = 1024;
    private static final int SCAN_BYTES = 1 << 20;
    /** Maximum distance from an unreadable record to the start of a later batch, unless a record is unusually long. */
    private static final int TORN_BYTES_MAX = 1 << 20;

    private static final long INDEXES_OF_SEGMENT_MAX = SegmentFiles.CAPACITY_BYTES / RecordFormat.HEADER_BYTES;

    private final Path path;
    private final SegmentHeader header;
    /** Offset of each record, followed by the offset of the next one to be written. */
    private int[] offsets = new int[OFFSETS_INITIAL];

    private int count;
    private @Nullable FileChannel channel;

    Segment(Path path, SegmentHeader header) {
        this.path = path;
        this.header = header;
        offsets[0] = SegmentHeader.BYTES;
    }

    /**
     * Opens a segment and reads its records up to the first invalid one.
     *
     * @param last index at which the segment ends because the next one starts there
     * @param visitor receives each record
     * @throws IOException if the file cannot be read or is not a segment, or a durable record is damaged
     */
    static Segment open(Path path, long last, Consumer<LogRecord> visitor) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            Segment segment = new Segment(path, SegmentHeader.read(channel, path));
            segment.scan(channel, last, visitor);
            return segment;
        }
    }

    Path path() {
        return path;
    }

    SegmentHeader header() {
        return header;
    }

    long first() {
        return header.first();
    }

    /** Index of the last record; {@link #first} - 1 if there is none. */
    long last() {
        return first() + count - 1;
    }

    /** The error for a segment with missing records. */
    DamagedStorageException damaged(String expectedLast) {
        return new DamagedStorageException(
                path,
                "it has records up to index " + last() + ", at offset " + offsets[count] + " (expected: " + expectedLast
                        + ")");
    }

    /** Makes its pages in the page cache durable: a killed process may have left unsynced records. */
    void force() throws IOException {
        channel().force(false);
    }

    /** Frees the preallocated space behind its records. Only for a segment that has a successor. */
    void trim() throws IOException {
        try (FileChannel writable = FileChannel.open(path, StandardOpenOption.WRITE)) {
            writable.truncate(offsets[count]);
        }
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** The size of its records from an index on. */
    int bytesFrom(long index) {
        return offsets[count] - offsets[(int) Math.max(0, Math.min(count, index - first()))];
    }

    /** Registers an added record. */
    void added(int bytes) {
        if (count + 1 == offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * offsets.length);
        }
        offsets[count + 1] = offsets[count] + bytes;
        count++;
    }

    /** The same segment under another name. */
    Segment at(Path other) {
        Segment moved = new Segment(other, header);
        moved.offsets = offsets;
        moved.count = count;
        return moved;
    }

    /**
     * Reads one of its records.
     *
     * @throws IOException if the disk fails or the record is damaged
     */
    LogRecord read(long index) throws IOException {
        int at = (int) (index - first());
        int size = offsets[at + 1] - offsets[at];
        ByteBuffer bytes = WholeBuffers.read(channel(), offsets[at], ByteBuffer.allocate(size));
        LogRecord record = bytes.remaining() < size ? null : RecordFormat.parse(header.salt(), bytes);
        if (record == null || record.index() != index) {
            throw new DamagedStorageException(path, "no record of index " + index + " at offset " + offsets[at]);
        }
        return record;
    }

    @Override
    public synchronized void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }

    /** Reopened if necessary: an interrupted reader closes the channel for all. */
    private synchronized FileChannel channel() throws IOException {
        if (channel == null || !channel.isOpen()) {
            channel = FileChannel.open(path, StandardOpenOption.READ);
        }
        return channel;
    }

    private void scan(FileChannel from, long last, Consumer<LogRecord> visitor) throws IOException {
        ByteBuffer window = ByteBuffer.allocate(SCAN_BYTES).limit(0);
        long windowStart = SegmentHeader.BYTES;
        long term = 0;
        while (last() < last) {
            if (window.remaining() < RecordFormat.HEADER_BYTES
                    || RecordFormat.length(window) > window.remaining() - RecordFormat.HEADER_BYTES) {
                windowStart += window.position();
                window = fill(from, windowStart, window);
                if (window.remaining() < RecordFormat.HEADER_BYTES) {
                    return;
                }
            }
            LogRecord record = RecordFormat.parse(header.salt(), window);
            if (record == null || record.index() != last() + 1 || record.term() < term) {
                requireTorn(from, windowStart + window.position());
                return;
            }
            term = record.term();
            visitor.accept(record);
            int bytes = RecordFormat.bytes(record);
            window.position(window.position() + bytes);
            added(bytes);
        }
    }

    /**
     * An unreadable record is the end of the last batch, torn by a crash, unless a later record exists that was written when it
     * was already durable. Then it is damaged, and ignoring it would lose acknowledged data.
     */
    private void requireTorn(FileChannel from, long position) throws IOException {
        int length = (int) Math.min(TORN_BYTES_MAX, from.size() - position);
        ByteBuffer rest = WholeBuffers.read(from, position, ByteBuffer.allocate(length));
        long lost = last() + 1;
        for (int at = 0; at <= rest.limit() - RecordFormat.HEADER_BYTES; at++) {
            long index = RecordFormat.index(rest, at);
            if (index > lost
                    && index - lost < INDEXES_OF_SEGMENT_MAX
                    && RecordFormat.durable(rest, at) >= lost
                    && RecordFormat.parse(header.salt(), rest.duplicate().position(at)) != null) {
                throw damaged(index + " or later");
            }
        }
    }

    /** Reads from a position: as much as the window holds, or the whole record there if it is longer. */
    private static ByteBuffer fill(FileChannel from, long position, ByteBuffer window) throws IOException {
        ByteBuffer filled = WholeBuffers.read(from, position, window.clear());
        if (filled.remaining() < RecordFormat.HEADER_BYTES) {
            return filled;
        }
        long needed = (long) RecordFormat.HEADER_BYTES + RecordFormat.length(filled);
        boolean fits = needed <= filled.capacity() || needed > from.size() - position;
        return fits ? filled : WholeBuffers.read(from, position, ByteBuffer.allocate((int) needed));
    }
}
