package io.dbfs.rpc.bulk;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * CRC32C of each block of a chunk: computed by the writer, verified and stored by each node, and verified again on read. On the wire
 * a block is {@link #BLOCK_BYTES} long; nodes store a checksum for each {@link #PAGE_BYTES}, so that a small read touches no more.
 */
public final class BlockChecksums {
    /** Bytes that one checksum covers on the wire; the last block of a chunk may be shorter. */
    public static final int BLOCK_BYTES = 64 * 1024;
    /** Bytes that one stored checksum covers; chunks of release 0.1 have one for each {@link #BLOCK_BYTES}. */
    public static final int PAGE_BYTES = 4096;

    private BlockChecksums() {}

    /** Number of blocks in this many bytes. */
    public static int blocks(int bytes) {
        return count(bytes, BLOCK_BYTES);
    }

    /** Number of blocks of another size. */
    public static int count(int bytes, int blockBytes) {
        return Math.toIntExact(((long) bytes + blockBytes - 1) / blockBytes);
    }

    /** Checksums of all blocks. The buffer's position does not change. */
    public static int[] of(ByteBuffer bytes) {
        return of(bytes, BLOCK_BYTES);
    }

    /** Checksums of all blocks of another size. */
    public static int[] of(ByteBuffer bytes, int blockBytes) {
        return split(bytes, blockBytes, blockBytes, count(bytes.remaining(), blockBytes));
    }

    /**
     * Checksums of a range that starts at {@code offset} of a chunk, split at the chunk's block boundaries: the first and the
     * last piece may be partial blocks. The buffer's position does not change.
     */
    public static int[] ofPieces(int offset, ByteBuffer bytes) {
        return split(bytes, BLOCK_BYTES - offset % BLOCK_BYTES, BLOCK_BYTES, pieces(offset, bytes.remaining()));
    }

    private static int[] split(ByteBuffer bytes, int firstBytes, int blockBytes, int count) {
        int[] checksums = new int[count];
        CRC32C crc = new CRC32C();
        ByteBuffer rest = bytes.duplicate();
        int room = firstBytes;
        for (int i = 0; i < count; i++) {
            rest.limit(Math.min(bytes.limit(), rest.position() + room));
            crc.reset();
            crc.update(rest);
            checksums[i] = (int) crc.getValue();
            room = blockBytes;
        }
        return checksums;
    }

    /** Extends a CRC32C by this many bytes, which start with a block and have these block checksums. */
    public static int extend(int checksum, int[] blocks, int bytes) {
        int extended = checksum;
        for (int at = 0; at < blocks.length; at++) {
            extended = Crc32cSums.concat(
                    extended, blocks[at], Math.max(0, Math.min(BLOCK_BYTES, bytes - at * BLOCK_BYTES)));
        }
        return extended;
    }

    /** Number of pieces that a range is split into at block boundaries. */
    public static int pieces(int offset, int bytes) {
        return bytes == 0 ? 0 : blocks(offset % BLOCK_BYTES + bytes);
    }

    /**
     * Checksums of blocks, from those of their pages.
     *
     * @param pages of {@code bytes} bytes that start with a block
     * @param first index of the first page
     */
    public static int[] ofPages(int[] pages, int first, int bytes) {
        int[] blocks = new int[blocks(bytes)];
        int page = first;
        for (int at = 0; at < bytes; at += PAGE_BYTES) {
            int block = at / BLOCK_BYTES;
            int sum = pages[page++];
            blocks[block] = at % BLOCK_BYTES == 0
                    ? sum
                    : Crc32cSums.concat(blocks[block], sum, Math.min(PAGE_BYTES, bytes - at));
        }
        return blocks;
    }
}
