package io.dbfs.bench.component;

import io.dbfs.rpc.bulk.BlockChecksums;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;

/** A chunk of random data with its checksums. It does not change. */
final class SampleChunk {
    static final int BYTES = 8 << 20;

    private final byte[] heapData = new byte[BYTES];
    private final ByteBuffer data = ByteBuffer.allocateDirect(BYTES);
    private final int[] checksums;

    SampleChunk() {
        new Random(1).nextBytes(heapData);
        data.put(heapData).clear();
        checksums = BlockChecksums.of(data);
    }

    /** Bytes from an offset, at most up to the end. */
    ByteBuffer piece(int offset, int bytesMax) {
        return data.slice(offset, Math.min(bytesMax, BYTES - offset));
    }

    /** As {@link #piece}, on the heap. */
    ByteBuffer heapPiece(int offset, int bytesMax) {
        return ByteBuffer.wrap(heapData, offset, Math.min(bytesMax, BYTES - offset));
    }

    /** Checksums of a range of whole blocks. */
    int[] checksums(int offset, int bytes) {
        int first = BlockChecksums.blocks(offset);
        return Arrays.copyOfRange(checksums, first, first + BlockChecksums.blocks(bytes));
    }

    /** Fails unless the checksums are those of the chunk's blocks from this offset on. */
    void requireChecksums(int offset, int[] found) {
        int first = BlockChecksums.blocks(offset);
        if (!Arrays.equals(found, Arrays.copyOfRange(checksums, first, first + found.length))) {
            throw new IllegalStateException("wrong bytes after " + offset);
        }
    }
}
