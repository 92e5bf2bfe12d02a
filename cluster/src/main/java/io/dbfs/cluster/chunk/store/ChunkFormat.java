package io.dbfs.cluster.chunk.store;

import io.dbfs.rpc.bulk.BlockChecksums;
import java.util.Arrays;
import java.util.OptionalInt;

/** The layout of a sealed chunk's file: its data, then a {@link ChunkTrailer}. */
public enum ChunkFormat {
    /** Release 0.1: a checksum for each block. */
    BLOCKS(1, BlockChecksums.BLOCK_BYTES, ".chunk"),
    /** A checksum for each page. Release 0.1 leaves these files alone. */
    PAGES(2, BlockChecksums.PAGE_BYTES, ".v2.chunk");

    private final int version;
    private final int checkedBytes;
    private final String suffix;

    ChunkFormat(int version, int checkedBytes, String suffix) {
        this.version = version;
        this.checkedBytes = checkedBytes;
        this.suffix = suffix;
    }

    /** Returns the version that is stored in the trailer. */
    int version() {
        return version;
    }

    /** Bytes that one checksum covers; the last may cover fewer. */
    int checkedBytes() {
        return checkedBytes;
    }

    /** Returns the suffix of the file name. */
    String suffix() {
        return suffix;
    }

    /** Number of checksums of a chunk of this length. */
    int checksums(int length) {
        return BlockChecksums.count(length, checkedBytes);
    }

    /** Length of the chunk in a file of that size; empty if no chunk has a file of that size. */
    OptionalInt lengthInFileOf(long fileBytes) {
        long variable = fileBytes - ChunkTrailer.FIXED_BYTES;
        if (variable < 0 || variable > ChunkStore.MAX_CHUNK_BYTES * 2L) {
            return OptionalInt.empty();
        }
        long unit = (long) checkedBytes + Integer.BYTES;
        int length = (int) (variable - Integer.BYTES * ((variable + unit - 1) / unit));
        return length >= 0 && length + trailerBytes(length) == fileBytes ? OptionalInt.of(length) : OptionalInt.empty();
    }

    /** Length of the trailer of a chunk of this length. */
    int trailerBytes(int length) {
        return checksums(length) * Integer.BYTES + ChunkTrailer.FIXED_BYTES;
    }

    /** Checksums of whole blocks, which begin at this offset of the chunk. */
    int[] blocks(int[] checksums, int offset, int bytes) {
        int first = offset / checkedBytes;
        return this == BLOCKS
                ? Arrays.copyOfRange(checksums, first, first + BlockChecksums.blocks(bytes))
                : BlockChecksums.ofPages(checksums, first, bytes);
    }
}
