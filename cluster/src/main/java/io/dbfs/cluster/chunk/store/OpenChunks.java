package io.dbfs.cluster.chunk.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.common.ChunkId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A cache of chunk files open for reading. Thread-safe. */
final class OpenChunks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OpenChunks.class);
    private static final int ATTEMPTS_MAX = 3;

    private final ChunkFiles files;
    private final Cache<ChunkId, OpenChunk> open;

    OpenChunks(ChunkFiles files, int openMax) {
        this.files = files;
        this.open = Caffeine.newBuilder()
                // Files are opened inside the cache, so opens with neighboring keys block each other.
                .initialCapacity(openMax)
                .maximumSize(openMax)
                .executor(Runnable::run)
                .<ChunkId, OpenChunk>removalListener((id, chunk, cause) -> {
                    if (chunk != null) {
                        release(chunk);
                    }
                })
                .build();
    }

    /** One read of a chunk's file. */
    interface Reading<T> {
        T from(OpenChunk chunk, ByteBuffer target) throws IOException;
    }

    /**
     * Reads from a chunk. An interrupt closes the channel for all readers, as java.nio specifies; they reopen the file and repeat
     * the read, and the interrupted thread keeps its interrupt flag.
     */
    <T> T read(ChunkId id, ByteBuffer target, Reading<T> reading) throws IOException {
        boolean interrupted = false;
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    ByteBuffer rest = target.duplicate();
                    T result = readOnce(id, rest, reading);
                    target.position(rest.position());
                    return result;
                } catch (ClosedChannelException e) {
                    if (attempt == ATTEMPTS_MAX) {
                        throw e;
                    }
                    interrupted |= e instanceof ClosedByInterruptException && Thread.interrupted();
                    invalidate(id);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Whole blocks of a chunk, whose file stays open for them; empty if the range is not block-aligned. */
    Optional<ChunkRange> range(ChunkId id, int offset, int bytes) throws IOException {
        OpenChunk chunk = acquire(id);
        if (chunk.isWholeBlocks(offset, bytes)) {
            return Optional.of(new ChunkRange(chunk, offset, bytes, () -> release(chunk)));
        }
        release(chunk);
        return Optional.empty();
    }

    /** A chunk's file, for processes that read it directly. */
    ChunkFile file(ChunkId id, boolean direct) throws IOException {
        OpenChunk chunk = acquire(id);
        try {
            return chunk.file(files.find(id).path(), direct);
        } finally {
            release(chunk);
        }
    }

    private <T> T readOnce(ChunkId id, ByteBuffer target, Reading<T> reading) throws IOException {
        OpenChunk chunk = acquire(id);
        try {
            return reading.from(chunk, target);
        } finally {
            release(chunk);
        }
    }

    /** Drops a chunk's file from the cache, because it was deleted or closed by an interrupt. */
    void invalidate(ChunkId id) {
        open.invalidate(id);
    }

    private OpenChunk acquire(ChunkId id) throws IOException {
        try {
            while (true) {
                OpenChunk chunk = open.get(id, this::load);
                // Otherwise it was evicted and closed in the meantime.
                if (chunk.references().retain()) {
                    return chunk;
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private OpenChunk load(ChunkId id) {
        try {
            return openNow(id);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private OpenChunk openNow(ChunkId id) throws IOException {
        ChunkFiles.Sealed found = files.find(id);
        try {
            return OpenChunk.open(found);
        } catch (NoSuchFileException e) {
            ChunkFiles.Sealed now = files.find(id);
            if (now.equals(found)) {
                throw e;
            }
            // Replaced meanwhile by a file of another format.
            return OpenChunk.open(now);
        }
    }

    private static void release(OpenChunk chunk) {
        if (!chunk.references().release()) {
            return;
        }
        try {
            chunk.close();
        } catch (IOException e) {
            // It was only read, so no data is lost.
            LOG.warn("close of a chunk file failed: {}", e.toString());
        }
    }

    @Override
    public void close() {
        open.invalidateAll();
    }
}
