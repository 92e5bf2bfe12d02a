package io.dbfs.cluster.chunk.store;

import io.dbfs.common.FsException;
import io.dbfs.common.buffer.DirectIo;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies whole chunk files, bypassing the page cache if the filesystem supports it. A cached page could hide damage
 * on the disk, and the reads would evict pages that programs use. Thread-safe.
 */
final class WholeChunkReader {
    private static final Logger LOG = LoggerFactory.getLogger(WholeChunkReader.class);
    private static final int PIECE_BYTES = 1 << 20;
    private static final int PAGE_BYTES = 4096;
    private static final ThreadLocal<ByteBuffer> PIECE =
            ThreadLocal.withInitial(() -> DirectIo.allocate(PIECE_BYTES, 1).get(0));

    private final ChunkFiles.Sealed chunk;
    private final IntConsumer pace;

    private WholeChunkReader(ChunkFiles.Sealed chunk, IntConsumer pace) {
        this.chunk = chunk;
        this.pace = pace;
    }

    /**
     * Returns the chunk's length if every byte of its file is intact.
     *
     * @param pace called before each piece is read, with its length in bytes; may block
     * @throws IOException if the file cannot be read or its trailer is damaged
     * @throws FsException EIO for a wrong checksum of a block; whatever {@code pace} throws
     */
    static int verify(ChunkFiles.Sealed chunk, IntConsumer pace) throws IOException {
        WholeChunkReader reader = new WholeChunkReader(chunk, pace);
        Path path = chunk.path();
        Optional<FileChannel> direct = DirectIo.open(path, StandardOpenOption.READ);
        if (direct.isPresent()) {
            try (FileChannel file = direct.get()) {
                return reader.verify(file);
            } catch (IOException e) {
                // A filesystem that needs a larger alignment also fails this way. If the disk is at fault, the next
                // attempt fails too.
                LOG.debug("{} is read through the page cache: {}", path, e.toString());
            }
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            return reader.verify(file);
        }
    }

    private int verify(FileChannel file) throws IOException {
        int length = ChunkTrailer.lengthIn(file, chunk.format(), chunk.id());
        int page = length / PAGE_BYTES * PAGE_BYTES;
        ByteBuffer end = read(file, page, Math.toIntExact(file.size() - page));
        ChunkTrailer trailer =
                ChunkTrailer.decode(end.position(length - page).slice(), chunk.format(), chunk.id(), length);
        for (int at = 0; at < length; at += PIECE_BYTES) {
            int count = Math.min(PIECE_BYTES, length - at);
            pace.accept(count);
            trailer.verify(at, read(file, at, count));
        }
        return length;
    }

    /** Reads up to whole pages, as direct I/O requires; the buffer is valid until the thread's next read. */
    private static ByteBuffer read(FileChannel file, int position, int count) throws IOException {
        ByteBuffer piece = PIECE.get();
        piece.clear().limit((count + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES);
        while (piece.position() < count) {
            if (file.read(piece, (long) position + piece.position()) < 0) {
                throw new EOFException("file ends at " + (position + piece.position()));
            }
        }
        return piece.flip().limit(count);
    }
}
