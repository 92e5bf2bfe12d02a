package io.dbfs.client.chunk;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.natives.ReadableFile;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open chunk file received from its node. Chunks are immutable, so it stays valid while it is open.
 *
 * @param length of the chunk, in bytes
 * @param checkedBytes bytes that one checksum covers
 * @param checksums CRC32C of each {@code checkedBytes}; must not be modified
 */
record ChunkDescriptor(ReadableFile file, int length, int checkedBytes, int[] checksums) {
    private static final ThreadLocal<ByteBuffer> PAGE =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BlockChecksums.PAGE_BYTES));

    /** Returns whether each page has its own checksum, so that a small read only reads the pages that it covers. */
    boolean hasPageChecksums() {
        return checkedBytes == BlockChecksums.PAGE_BYTES;
    }

    /**
     * Returns whether {@link #read} supports the range. Page checksums allow any range, and block checksums only whole
     * blocks.
     */
    boolean isReadable(int from, int bytes) {
        long end = (long) from + bytes;
        boolean inside = bytes > 0 && end <= length;
        return inside
                && (hasPageChecksums() || (from % checkedBytes == 0 && (end == length || end % checkedBytes == 0)));
    }

    /**
     * Fills the remainder of a direct buffer with the chunk's bytes from {@code from} on. Does not move the buffer's position.
     *
     * @throws IOException when the file cannot be read, or is closed
     * @throws FsException EIO when a checksum does not match
     */
    void read(int from, ByteBuffer target) throws IOException {
        ByteBuffer rest = target.slice();
        int at = from;
        while (rest.hasRemaining()) {
            int end = at + rest.remaining();
            int whole =
                    at % checkedBytes != 0 ? 0 : end == length ? end - at : (end - at) / checkedBytes * checkedBytes;
            int count = whole > 0 ? readWhole(at, whole, rest) : readPart(at, rest);
            rest.position(rest.position() + count);
            at += count;
        }
    }

    private int readWhole(int at, int count, ByteBuffer target) throws IOException {
        ByteBuffer bytes = target.slice(target.position(), count);
        file.readFully(bytes, at);
        verify(at, bytes.flip());
        return count;
    }

    /** Reads part of a page. The whole page is read to verify its checksum. */
    private int readPart(int at, ByteBuffer target) throws IOException {
        int start = at / checkedBytes * checkedBytes;
        ByteBuffer page = PAGE.get().clear().limit(Math.min(checkedBytes, length - start));
        file.readFully(page, start);
        verify(start, page.flip());
        int count = Math.min(target.remaining(), page.limit() - (at - start));
        target.put(target.position(), page, at - start, count);
        return count;
    }

    private void verify(int from, ByteBuffer bytes) {
        int[] found = BlockChecksums.of(bytes, checkedBytes);
        int first = from / checkedBytes;
        for (int i = 0; i < found.length; i++) {
            if (found[i] != checksums[first + i]) {
                throw new FsException(
                        Errno.EIO, "the data at offset " + (first + i) * checkedBytes + " has a checksum mismatch");
            }
        }
    }
}
