package io.dbfs.raft.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.raft.DamagedStorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records of a replicated log, durable when {@link #append} returns. After a power loss, any prefix of an unfinished batch
 * may exist, since a record is only valid if all earlier ones are. Thread-safe: readers do not wait for disk writes.
 *
 * <p>A segment is written from start to end, and never again after its writer has stopped or the segment was truncated, so that
 * no new records follow the remains of a torn batch. After a failed write all others are refused, because the state of the disk
 * is unknown (fsync(2), EIO).
 */
public final class SegmentLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentLog.class);
    /** Size of one write; a longer batch takes several. */
    private static final int BUFFER_BYTES = 256 << 10;

    private final SegmentFiles files;
    private final ByteBuffer buffer = SegmentWriter.buffer(BUFFER_BYTES);
    private final Lock readLock;
    private final Lock writeLock;

    /** In order; modified under {@link #writeLock}. */
    private final List<Segment> segments = new ArrayList<>();
    /** Lengths of the newest segment's records that are not visible to readers yet. */
    @GuardedBy("this")
    private final List<Integer> unseen = new ArrayList<>();

    @GuardedBy("this")
    private @Nullable SegmentWriter writer;

    @GuardedBy("this")
    private boolean hasFailed;

    @GuardedBy("this")
    private final SyncedMark mark;

    private volatile long first = 1;
    private volatile long last;

    private SegmentLog(SegmentFiles files, SyncedMark mark) {
        this.files = files;
        this.mark = mark;
        ReadWriteLock lock = new ReentrantReadWriteLock();
        readLock = lock.readLock();
        writeLock = lock.writeLock();
    }

    /**
     * Opens the log in a directory, which is created if it does not exist.
     *
     * @param background runs asynchronous tasks
     * @param visitor receives every record, in order; the bytes are valid only during the call
     * @throws DamagedStorageException if durable records are damaged
     * @throws IOException if the disk fails
     */
    public static SegmentLog open(Path directory, Executor background, Consumer<LogRecord> visitor) throws IOException {
        SegmentFiles files = new SegmentFiles(directory, background);
        SegmentLog log = new SegmentLog(files, SyncedMark.open(directory));
        try {
            log.load(visitor);
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
        return log;
    }

    /** Index of the first record; {@link #last} + 1 if there is none. */
    public long first() {
        return first;
    }

    /** Index of the last durable record; 0 in a new log. */
    public long last() {
        return last;
    }

    /** The size of the records after an index. */
    public long bytesAfter(long index) {
        readLock.lock();
        try {
            long from = Math.max(first, index + 1);
            return segments.stream()
                    .mapToLong(segment -> segment.bytesFrom(from))
                    .sum();
        } finally {
            readLock.unlock();
        }
    }

    /**
     * Returns a record; empty if the log does not contain the index.
     *
     * @throws IOException if the disk fails or the record is damaged
     */
    public Optional<LogRecord> read(long index) throws IOException {
        readLock.lock();
        try {
            return index < first || index > last
                    ? Optional.empty()
                    : Optional.of(segmentOf(index).read(index));
        } finally {
            readLock.unlock();
        }
    }

    /**
     * Appends records durably.
     *
     * @throws IOException if the disk fails or is full, or an earlier write failed
     */
    public synchronized void append(List<LogRecord> records) throws IOException {
        requireSound();
        try {
            for (LogRecord record : records) {
                append(record);
            }
            sync();
        } catch (IOException | RuntimeException e) {
            hasFailed = true;
            throw e;
        }
    }

    /** Removes the records before {@code firstKept}; some may reappear after a crash. */
    public synchronized void truncatePrefix(long firstKept) throws IOException {
        requireSound();
        if (firstKept > last + 1) {
            reset(firstKept);
            return;
        }
        List<Segment> gone = new ArrayList<>();
        writeLock.lock();
        try {
            while (segments.size() > 1 && segments.get(1).first() <= firstKept) {
                gone.add(segments.remove(0));
            }
            first = Math.max(first, firstKept);
        } finally {
            writeLock.unlock();
        }
        files.remove(gone);
    }

    /** Removes the records after {@code lastKept}, durably. */
    public synchronized void truncateSuffix(long lastKept) throws IOException {
        requireSound();
        if (lastKept >= last) {
            return;
        }
        lowerMark(lastKept);
        if (segments.isEmpty() || lastKept < segments.get(0).first()) {
            reset(lastKept + 1);
            return;
        }
        try {
            closeWriter();
            files.remove(hideAfter(lastKept));
            Segment newest = segments.get(segments.size() - 1);
            if (newest.last() > lastKept) {
                shorten(newest, lastKept);
            }
        } catch (IOException e) {
            hasFailed = true;
            throw e;
        }
    }

    /** Clears the log durably; the next record will have this index. */
    public synchronized void reset(long next) throws IOException {
        requireSound();
        // If all segments are later ones, the log is empty until the base exists.
        lowerMark(segments.isEmpty() || segments.get(0).first() > next ? 0 : next - 1);
        try {
            closeWriter();
            // A base segment invalidates earlier ones only, so later ones are removed first.
            files.remove(hideAfter(next));
            // From here on the others are invalid, even if a crash prevents their removal.
            Segment base = files.create(next, true);
            List<Segment> gone = new ArrayList<>();
            writeLock.lock();
            try {
                for (Segment segment : segments) {
                    if (segment.first() == next) {
                        // The base has replaced its file.
                        segment.close();
                    } else {
                        gone.add(segment);
                    }
                }
                segments.clear();
                segments.add(base);
                first = next;
                last = next - 1;
            } finally {
                writeLock.unlock();
            }
            files.remove(gone);
        } catch (IOException e) {
            hasFailed = true;
            throw e;
        }
    }

    /** Closes the files. The log must not be used any more. */
    @Override
    public synchronized void close() throws IOException {
        hasFailed = true;
        closeWriter();
        mark.close();
        writeLock.lock();
        try {
            for (Segment segment : segments) {
                segment.close();
            }
        } finally {
            writeLock.unlock();
        }
    }

    private synchronized void load(Consumer<LogRecord> visitor) throws IOException {
        List<Path> paths = files.segments();
        List<SegmentHeader> headers = new ArrayList<>();
        int base = 0;
        for (Path path : paths) {
            SegmentHeader header = header(path);
            base = header.isBase() ? headers.size() : base;
            headers.add(header);
        }
        for (Path path : paths.subList(0, base)) {
            Files.delete(path);
        }
        for (int i = base; i < paths.size(); i++) {
            boolean isNewest = i + 1 == paths.size();
            long end = isNewest ? Long.MAX_VALUE : headers.get(i + 1).first() - 1;
            Segment segment = Segment.open(paths.get(i), end, visitor);
            segments.add(segment);
            if (!isNewest && segment.last() != end) {
                throw segment.damaged(Long.toString(end));
            }
        }
        if (!segments.isEmpty()) {
            first = segments.get(0).first();
            last = segments.get(segments.size() - 1).last();
        }
        requireSynced();
    }

    /** Checks that all acknowledged records exist, and makes the existing ones durable. */
    @GuardedBy("this")
    private void requireSynced() throws IOException {
        if (last < mark.index()) {
            String expected = mark.index() + " or later, which were synced";
            throw segments.isEmpty()
                    ? new DamagedStorageException(
                            files.directory(), "it has no log segment (expected: up to index " + expected + ")")
                    : segments.get(segments.size() - 1).damaged(expected);
        }
        if (!segments.isEmpty()) {
            segments.get(segments.size() - 1).force();
        }
        mark.raise(last);
    }

    @GuardedBy("this")
    private void lowerMark(long lastKept) throws IOException {
        try {
            mark.lower(lastKept);
        } catch (IOException e) {
            hasFailed = true;
            throw e;
        }
    }

    private static SegmentHeader header(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            return SegmentHeader.read(channel, path);
        }
    }

    @GuardedBy("this")
    private void append(LogRecord record) throws IOException {
        long next = last + unseen.size() + 1;
        if (record.index() != next) {
            throw new IOException("log record of index " + record.index() + " (expected: " + next + ")");
        }
        int bytes = RecordFormat.bytes(record);
        SegmentWriter to = writer;
        if (to == null || to.end() + bytes > SegmentFiles.CAPACITY_BYTES) {
            to = roll(next);
        }
        to.put(RecordFormat.header(segments.get(segments.size() - 1).header().salt(), record, last));
        to.put(record.bytes().duplicate());
        unseen.add(bytes);
        if (to.end() > SegmentFiles.CAPACITY_BYTES / 2) {
            files.prepare();
        }
    }

    /** Starts a new segment. */
    @GuardedBy("this")
    private SegmentWriter roll(long next) throws IOException {
        sync();
        closeWriter();
        Segment newest = segments.isEmpty() ? null : segments.get(segments.size() - 1);
        boolean replaces = newest != null && newest.isEmpty();
        boolean isBase = newest == null || (replaces && newest.header().isBase());
        Segment segment = files.create(next, isBase);
        writeLock.lock();
        try {
            if (replaces) {
                segments.remove(segments.size() - 1).close();
            }
            segments.add(segment);
        } finally {
            writeLock.unlock();
        }
        if (files.isShortOfSpace()) {
            // Each restart begins a segment, so the earlier ones can be almost empty.
            for (Segment earlier : segments.subList(0, segments.size() - 1)) {
                earlier.trim();
            }
        }
        SegmentWriter opened = SegmentWriter.open(segment, buffer);
        writer = opened;
        return opened;
    }

    /** Makes appended records durable, and visible to readers. */
    @GuardedBy("this")
    private void sync() throws IOException {
        if (writer == null) {
            return;
        }
        writer.sync();
        writeLock.lock();
        try {
            Segment newest = segments.get(segments.size() - 1);
            unseen.forEach(newest::added);
            last = newest.last();
        } finally {
            writeLock.unlock();
        }
        unseen.clear();
        mark.raise(last);
    }

    @GuardedBy("this")
    private void closeWriter() throws IOException {
        unseen.clear();
        if (writer != null) {
            SegmentWriter closed = writer;
            writer = null;
            closed.close();
        }
    }

    /** Hides the segments that start after an index from readers, and returns them, newest first. */
    @GuardedBy("this")
    private List<Segment> hideAfter(long lastKept) {
        List<Segment> gone = new ArrayList<>();
        writeLock.lock();
        try {
            while (!segments.isEmpty() && segments.get(segments.size() - 1).first() > lastKept) {
                gone.add(segments.remove(segments.size() - 1));
            }
            last = Math.min(last, lastKept);
        } finally {
            writeLock.unlock();
        }
        return gone;
    }

    /** Replaces the newest segment with a copy without the records after {@code lastKept}. */
    @GuardedBy("this")
    private void shorten(Segment newest, long lastKept) throws IOException {
        Segment shorter = files.draft(newest.first(), newest.header().isBase());
        try (SegmentWriter copy = SegmentWriter.open(shorter, buffer)) {
            for (long index = newest.first(); index <= lastKept; index++) {
                LogRecord record = newest.read(index);
                copy.put(RecordFormat.header(shorter.header().salt(), record, newest.first() - 1));
                copy.put(record.bytes().duplicate());
                shorter.added(RecordFormat.bytes(record));
            }
            copy.sync();
        }
        Segment published = files.publish(shorter);
        writeLock.lock();
        try {
            segments.set(segments.size() - 1, published);
            newest.close();
        } finally {
            writeLock.unlock();
        }
        LOG.info("log {}: truncated after index {}", published.path(), lastKept);
    }

    @GuardedBy("this")
    private void requireSound() throws IOException {
        if (hasFailed) {
            throw new IOException("the log is closed, or an earlier write failed");
        }
    }

    private Segment segmentOf(long index) {
        int low = 0;
        int high = segments.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (segments.get(middle).first() <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return segments.get(low);
    }
}
