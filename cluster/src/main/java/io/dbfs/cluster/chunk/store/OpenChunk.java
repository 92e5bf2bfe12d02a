package io.dbfs.cluster.chunk.store;

import io.dbfs.common.concurrent.ReferenceCount;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A sealed chunk's open file. Thread-safe. */
final class OpenChunk {
    private static final int BLOCK = BlockChecksums.BLOCK_BYTES;
    private static final ThreadLocal<ByteBuffer> SCRATCH =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BLOCK));

    private final FileChannel file;
    private final ChunkTrailer trailer;
    private final ReferenceCount references = new ReferenceCount();

    private OpenChunk(FileChannel file, ChunkTrailer trailer) {
        this.file = file;
        this.trailer = trailer;
    }

    static OpenChunk open(ChunkFiles.Sealed chunk) throws IOException {
        FileChannel file = FileChannel.open(chunk.path(), StandardOpenOption.READ);
        try {
            return new OpenChunk(file, ChunkTrailer.read(file, chunk.format(), chunk.id()));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** The users of the file; the last one closes it. */
    ReferenceCount references() {
        return references;
    }

    int length() {
        return trailer.length();
    }

    int read(int offset, ByteBuffer target) throws IOException {
        int end = offset + Math.max(0, Math.min(target.remaining(), length() - offset));
        read(offset, end, target);
        return end - offset;
    }

    private void read(int from, int end, ByteBuffer target) throws IOException {
        for (int at = from; at < end; ) {
            int whole = wholeUnits(at, end, trailer.format().checkedBytes());
            at += whole > 0 ? readVerified(at, whole, target) : readPart(at, end, target);
        }
    }

    /** As {@link #read}, but does not verify whole blocks. Returns the checksum of each piece. */
    int[] readWithChecksums(int offset, ByteBuffer target) throws IOException {
        int end = offset + Math.max(0, Math.min(target.remaining(), length() - offset));
        int[] checksums = new int[BlockChecksums.pieces(offset, end - offset)];
        int piece = 0;
        for (int at = offset; at < end; ) {
            int whole = wholeUnits(at, end, BLOCK);
            if (whole > 0) {
                ByteBuffer bytes = target.slice(target.position(), whole);
                ChunkTrailer.readFully(file, bytes, at);
                target.position(target.position() + whole);
                int[] stored = checksums(at, whole);
                System.arraycopy(stored, 0, checksums, piece, stored.length);
                piece += stored.length;
                at += whole;
            } else {
                int start = target.position();
                int to = Math.min(end, (at / BLOCK + 1) * BLOCK);
                read(at, to, target);
                checksums[piece++] = BlockChecksums.ofPieces(at, target.slice(start, to - at))[0];
                at = to;
            }
        }
        return checksums;
    }

    boolean isWholeBlocks(int offset, int bytes) {
        return (long) offset + bytes <= length() && wholeUnits(offset, offset + bytes, BLOCK) == bytes;
    }

    /** {@code path}: where the file was opened. */
    ChunkFile file(Path path, boolean direct) {
        return new ChunkFile(path, length(), trailer.format().checkedBytes(), trailer.checksums(), direct);
    }

    /** The checksums of whole blocks. */
    int[] checksums(int offset, int bytes) {
        return trailer.format().blocks(trailer.checksums(), offset, bytes);
    }

    /** Writes bytes of the chunk to a channel, as many as it accepts in one call. */
    int transfer(int offset, int bytes, WritableByteChannel target) throws IOException {
        long count = file.transferTo(offset, bytes, target);
        if (count == 0 && file.size() < (long) offset + bytes) {
            throw new EOFException("chunk " + trailer.id() + " ends before " + (offset + bytes));
        }
        return (int) count;
    }

    /** Number of bytes in [{@code at}, {@code end}) that form whole units, including the chunk's short last one. */
    private int wholeUnits(int at, int end, int unit) {
        if (at % unit != 0) {
            return 0;
        }
        return end == length() ? end - at : (end - at) / unit * unit;
    }

    private int readVerified(int at, int count, ByteBuffer target) throws IOException {
        int start = target.position();
        ByteBuffer bytes = target.duplicate().limit(start + count);
        ChunkTrailer.readFully(file, bytes, at);
        trailer.verify(at, bytes.flip().position(start));
        target.position(start + count);
        return count;
    }

    private int readPart(int at, int end, ByteBuffer target) throws IOException {
        int unit = trailer.format().checkedBytes();
        int unitStart = at / unit * unit;
        int unitEnd = Math.min(unitStart + unit, length());
        ByteBuffer bytes = SCRATCH.get().clear().limit(unitEnd - unitStart);
        ChunkTrailer.readFully(file, bytes, unitStart);
        trailer.verify(unitStart, bytes.flip());
        int count = Math.min(end, unitEnd) - at;
        target.put(bytes.limit(at - unitStart + count).position(at - unitStart));
        return count;
    }

    void close() throws IOException {
        file.close();
    }
}
