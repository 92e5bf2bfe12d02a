package io.dbfs.cluster.chunk.store;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32C;

/**
 * The metadata after a chunk's data in its file: the CRC32C of each block or page, then magic, version, block size, id, length and the
 * CRC32C of all that. It is at the end so that the data is page-aligned and written in one pass.
 */
record ChunkTrailer(ChunkFormat format, ChunkId id, int length, int[] checksums) {
    private static final long MAGIC = 0x4442_4653_4348_4e4bL; // "DBFSCHNK"
    /** The size of the trailer without the checksums. */
    static final int FIXED_BYTES = 8 + 4 + 4 + 8 + 4 + 4;

    /** The file was read, and its size or its trailer is wrong. */
    static final class DamagedException extends IOException {
        private DamagedException(String message) {
            super(message);
        }
    }

    ByteBuffer encode() {
        ByteBuffer encoded = ByteBuffer.allocate(format.trailerBytes(length));
        for (int checksum : checksums) {
            encoded.putInt(checksum);
        }
        encoded.putLong(MAGIC)
                .putInt(format.version())
                .putInt(format.checkedBytes())
                .putLong(id.value())
                .putInt(length);
        return encoded.putInt(crc(encoded)).flip();
    }

    /**
     * Reads and checks the trailer of a sealed chunk's file.
     *
     * @throws IOException if it cannot be read or is damaged
     */
    static ChunkTrailer read(FileChannel file, ChunkFormat format, ChunkId id) throws IOException {
        int length = lengthIn(file, format, id);
        ByteBuffer encoded = ByteBuffer.allocate(format.trailerBytes(length));
        readFully(file, encoded, length);
        return decode(encoded.flip(), format, id, length);
    }

    /**
     * Length of the chunk in this file.
     *
     * @throws IOException if no chunk has a file of its size
     */
    static int lengthIn(FileChannel file, ChunkFormat format, ChunkId id) throws IOException {
        long size = file.size();
        return format.lengthInFileOf(size)
                .orElseThrow(() -> new DamagedException("chunk " + id + " has a torn file of " + size + " bytes"));
    }

    /**
     * Checks the trailer of a chunk of this length; the buffer begins with it.
     *
     * @throws IOException if it is damaged
     */
    static ChunkTrailer decode(ByteBuffer encoded, ChunkFormat format, ChunkId id, int length) throws IOException {
        int[] checksums = new int[format.checksums(length)];
        for (int i = 0; i < checksums.length; i++) {
            checksums[i] = encoded.getInt();
        }
        boolean whole = encoded.getLong() == MAGIC
                && encoded.getInt() == format.version()
                && encoded.getInt() == format.checkedBytes()
                && encoded.getLong() == id.value()
                && encoded.getInt() == length
                && crc(encoded) == encoded.getInt();
        if (!whole) {
            throw new DamagedException("chunk " + id + " has a damaged trailer");
        }
        return new ChunkTrailer(format, id, length, checksums);
    }

    /**
     * Verifies the remaining bytes of a buffer, which are the chunk's from {@code offset} on, where a checksum's bytes begin.
     *
     * @throws FsException EIO naming the first block that is damaged
     */
    void verify(int offset, ByteBuffer bytes) {
        int[] actual = BlockChecksums.of(bytes, format.checkedBytes());
        for (int i = 0; i < actual.length; i++) {
            int block = offset / format.checkedBytes() + i;
            if (actual[i] != checksums[block]) {
                throw new FsException(
                        Errno.EIO, "chunk " + id + " at " + block * format.checkedBytes() + ": checksum mismatch");
            }
        }
    }

    static void readFully(FileChannel file, ByteBuffer target, long position) throws IOException {
        long at = position;
        while (target.hasRemaining()) {
            int count = file.read(target, at);
            if (count < 0) {
                throw new EOFException("file ends at " + at + " (expected: " + target.remaining() + " more bytes)");
            }
            at += count;
        }
    }

    private static int crc(ByteBuffer encoded) {
        CRC32C crc = new CRC32C();
        crc.update(encoded.duplicate().flip());
        return (int) crc.getValue();
    }
}
