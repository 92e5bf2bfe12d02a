package io.dbfs.cluster.chunk;

import io.dbfs.cluster.chunk.store.WritableChunk;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.buffer.DirectIo;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a chunk between the network and the disk. Data is collected in large pieces, and another thread writes one piece while
 * the next is received, so that network and disk overlap and the disk gets few large requests. A chunk no longer than one piece
 * stays on its connection's thread. Not thread-safe.
 *
 * <p>A failed write is reported by the next call.
 */
final class ChunkCollector implements AutoCloseable {
    /** The size of one disk write. With a quarter of this size, writing takes 50 % longer. */
    static final int PIECE_BYTES = 1 << 20;

    private final WritableChunk chunk;
    private final BufferPool pieces;
    private final int frameBytesMax;
    private final Executor disk;
    private final int[] checksums;
    private int blocks;
    private @Nullable ByteBuffer piece;
    /** The piece being written; {@link #written} completes with it. */
    private @Nullable ByteBuffer writing;

    private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

    /**
     * Takes ownership of {@code chunk}.
     *
     * @param pieces memory shared by all chunks; if it is exhausted, a buffer for one frame is allocated
     * @param frameBytesMax largest frame, in bytes; less than a piece
     * @param disk runs the writes, one at a time for each chunk
     */
    ChunkCollector(WritableChunk chunk, BufferPool pieces, int frameBytesMax, Executor disk) {
        this.chunk = chunk;
        this.pieces = pieces;
        this.frameBytesMax = frameBytesMax;
        this.disk = disk;
        this.checksums = new int[BlockChecksums.blocks(PIECE_BYTES)];
    }

    /**
     * Returns the buffer for the next {@code bytes} bytes, to be followed by {@link #add}. Blocks while the disk is behind.
     *
     * @throws FsException EINVAL if the bytes before did not end on a multiple of 64 KiB; any failure of the store
     */
    ByteBuffer room(int bytes) {
        if (piece != null && piece.position() % BlockChecksums.BLOCK_BYTES != 0) {
            throw new FsException(Errno.EINVAL, "the chunk continues after a short block");
        }
        if (piece != null && piece.remaining() < bytes) {
            handOver(piece);
        }
        ByteBuffer target = piece == null ? nextPiece() : piece;
        piece = target;
        return target.slice(target.position(), bytes);
    }

    private ByteBuffer nextPiece() {
        ByteBuffer idle = pieces.poll(PIECE_BYTES);
        if (idle == null) {
            // Reuse the piece being written.
            idle = takeWritten();
        }
        return idle == null ? DirectIo.allocate(frameBytesMax, 1).get(0) : idle.clear();
    }

    /** Adds the bytes that were put into {@link #room}'s buffer. */
    void add(int bytes, int[] added) {
        ByteBuffer target = piece;
        if (target == null) {
            throw new IllegalStateException("add without room");
        }
        target.position(target.position() + bytes);
        System.arraycopy(added, 0, checksums, blocks, added.length);
        blocks += added.length;
    }

    private void handOver(ByteBuffer full) {
        awaitWritten();
        int[] sums = takeChecksums();
        ByteBuffer bytes = full.duplicate().flip();
        writing = full;
        piece = null;
        written = CompletableFuture.runAsync(() -> chunk.append(bytes, sums), disk);
    }

    private int[] takeChecksums() {
        int[] sums = Arrays.copyOf(checksums, blocks);
        blocks = 0;
        return sums;
    }

    private void awaitWritten() {
        giveBack(takeWritten());
    }

    /** Waits for the piece being written and returns it; null if there is none. */
    private @Nullable ByteBuffer takeWritten() {
        try {
            written.join();
        } catch (CompletionException e) {
            writing = giveBack(writing);
            throw e.getCause() instanceof FsException failure ? failure : e;
        }
        ByteBuffer done = writing;
        writing = null;
        return done;
    }

    private @Nullable ByteBuffer giveBack(@Nullable ByteBuffer buffer) {
        // A shorter buffer does not belong to the pool.
        if (buffer != null && buffer.capacity() == PIECE_BYTES) {
            pieces.release(buffer);
        }
        return null;
    }

    /** Writes the rest and seals the chunk; false if {@code length} is not the number of bytes received. */
    boolean seal(int length) {
        awaitWritten();
        if (piece != null) {
            chunk.append(piece.flip(), takeChecksums());
            piece = giveBack(piece);
        }
        if (chunk.length() != length) {
            return false;
        }
        chunk.seal();
        return true;
    }

    /** Deletes the chunk unless it was sealed. */
    @Override
    public void close() {
        // The result no longer matters, but the buffer is in use until the write ends.
        written.handle((done, failure) -> null).join();
        writing = giveBack(writing);
        piece = giveBack(piece);
        chunk.close();
    }
}
