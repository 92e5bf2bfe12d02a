package io.dbfs.raft.log;

import io.dbfs.common.DurableFiles;
import io.dbfs.common.buffer.DirectIo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log's directory. A segment is named after the index of its first record, in 16 hex digits. Recycled files have all blocks
 * allocated and written, so that appending changes no filesystem metadata. Thread-safe.
 */
final class SegmentFiles {
    /** Size of a segment; a longer record gets a longer segment. */
    static final int CAPACITY_BYTES = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SegmentFiles.class);
    private static final String SPARE = "spare-";
    /**
     * Each Raft snapshot frees about as many segments as the next minute needs. Without a spare, a segment is filled
     * with zeros first.
     */
    private static final int SPARES_MAX = 8;

    private static final long PREALLOCATION_SPACE_MIN = 4L * CAPACITY_BYTES;

    private static final ByteBuffer ZEROS = SegmentWriter.buffer(256 << 10);

    private final Path directory;
    private final Executor background;
    private final SecureRandom random = new SecureRandom();
    private final Deque<Path> spares = new ArrayDeque<>();
    private long nextSpare;
    private boolean isPreparing;

    SegmentFiles(Path directory, Executor background) throws IOException {
        this.directory = DurableFiles.createDirectories(directory);
        this.background = background;
        for (Path path : list(SPARE + "*")) {
            // It may be incomplete.
            Files.delete(path);
        }
    }

    Path directory() {
        return directory;
    }

    /** The existing segments, in order. */
    List<Path> segments() throws IOException {
        return list("[0-9a-f]*");
    }

    /** Creates an empty segment durably, replacing one with the same first index. */
    Segment create(long first, boolean isBase) throws IOException {
        return publish(draft(first, isBase));
    }

    /** Creates an empty segment that becomes part of the log with {@link #publish}. */
    synchronized Segment draft(long first, boolean isBase) throws IOException {
        Path spare = spares.isEmpty() ? makeSpare() : spares.remove();
        SegmentHeader header = new SegmentHeader(first, isBase, random.nextLong());
        try (FileChannel channel = FileChannel.open(spare, StandardOpenOption.WRITE)) {
            WholeBuffers.write(channel, 0, header.encode());
            channel.force(true);
        }
        return new Segment(spare, header);
    }

    /** Adds a segment with its records to the log, replacing one with the same first index. */
    synchronized Segment publish(Segment draft) throws IOException {
        Path path = directory.resolve(String.format("%016x", draft.first()));
        Files.move(draft.path(), path, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(directory);
        return draft.at(path);
    }

    /** Removes segments in this order, durably, and keeps some of their files for reuse. */
    synchronized void remove(List<Segment> segments) throws IOException {
        for (Segment segment : segments) {
            segment.close();
            if (spares.size() < SPARES_MAX && Files.size(segment.path()) == CAPACITY_BYTES) {
                Path spare = spareName();
                Files.move(segment.path(), spare, StandardCopyOption.ATOMIC_MOVE);
                spares.add(spare);
            } else {
                Files.delete(segment.path());
            }
        }
        // The removal must be durable before the files are reused under other names.
        DurableFiles.sync(directory);
    }

    /** Prepares a file for the next segment in the background. */
    synchronized void prepare() {
        if (!spares.isEmpty() || isPreparing || isShortOfSpace()) {
            return;
        }
        isPreparing = true;
        try {
            background.execute(this::addSpare);
        } catch (RejectedExecutionException e) {
            // It will be created when needed.
            isPreparing = false;
        }
    }

    private void addSpare() {
        Path made = null;
        try {
            made = fill(reserveName());
        } catch (IOException e) {
            // If this persists, creating the next segment will report it.
            LOG.debug("prepare a segment of the log {}: {}", directory, e.toString());
        }
        synchronized (this) {
            isPreparing = false;
            if (made != null) {
                spares.add(made);
            }
        }
    }

    private Path makeSpare() throws IOException {
        return isShortOfSpace() ? Files.createFile(spareName()) : fill(spareName());
    }

    /** Whether new segments grow with their records, because preallocation would take the last free space. */
    boolean isShortOfSpace() {
        return directory.toFile().getUsableSpace() < PREALLOCATION_SPACE_MIN;
    }

    private synchronized Path reserveName() {
        return spareName();
    }

    private Path spareName() {
        return directory.resolve(SPARE + nextSpare++);
    }

    private static Path fill(Path path) throws IOException {
        Files.createFile(path);
        try {
            // With direct I/O if possible, to keep zeros out of the page cache.
            Optional<FileChannel> direct = DirectIo.open(path, StandardOpenOption.WRITE);
            if (direct.isEmpty() || !fill(direct.get())) {
                fillThroughCache(path);
            }
        } catch (IOException e) {
            Files.deleteIfExists(path);
            throw e;
        }
        return path;
    }

    /** False if direct I/O is not possible. */
    private static boolean fill(FileChannel direct) {
        try (direct) {
            write(direct);
            return true;
        } catch (IOException e) {
            LOG.debug("cannot fill a segment with direct I/O: {}", e.toString());
            return false;
        }
    }

    private static void fillThroughCache(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            write(channel);
        }
    }

    private static void write(FileChannel channel) throws IOException {
        for (long at = 0; at < CAPACITY_BYTES; at += ZEROS.capacity()) {
            WholeBuffers.write(channel, at, ZEROS.duplicate());
        }
        channel.force(true);
    }

    private List<Path> list(String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        try (var paths = Files.newDirectoryStream(directory, glob)) {
            paths.forEach(found::add);
        }
        found.sort(null);
        return found;
    }
}
