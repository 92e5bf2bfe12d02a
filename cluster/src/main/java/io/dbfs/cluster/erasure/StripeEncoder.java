package io.dbfs.cluster.erasure;

import io.dbfs.common.ErasureShape;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Computes all shards of a chunk from its bytes, piece by piece, and verifies them. Not thread-safe. */
final class StripeEncoder {
    private final ChunkInfo chunk;
    private final ErasureShape shape;
    private final Source source;
    /** The checksums of the chunk's blocks, without the padding. */
    private final int[] blocks;

    /** Reads a range of the chunk, and leaves the position of the buffer unchanged. */
    interface Source {
        void read(int offset, ByteBuffer target);
    }

    StripeEncoder(ChunkInfo chunk, ErasureShape shape, Source source) {
        this.chunk = chunk;
        this.shape = shape;
        this.source = source;
        blocks = new int[BlockChecksums.blocks(chunk.getLength())];
    }

    /** Returns the piece of each shard that starts at an offset. */
    Map<Integer, ByteBuffer> encode(int offset, Pieces pieces) {
        NavigableMap<Integer, ByteBuffer> shards = new TreeMap<>(pieces.take(IntStream.range(0, shape.shards())));
        shards.headMap(shape.data())
                .forEach((index, piece) -> readPadded(index * shape.shardBytes(chunk.getLength()) + offset, piece));
        Pieces.compute(shards.headMap(shape.data()), shards.tailMap(shape.data()));
        Map<Integer, ByteBuffer> decoded = pieces.take(IntStream.range(0, shape.parity()));
        Pieces.compute(shards.tailMap(shape.parity()), decoded);
        if (!decoded.equals(shards.headMap(shape.parity()))) {
            throw new FsException(Errno.EIO, "the parity does not restore the data; check the memory of this host");
        }
        return shards;
    }

    private void readPadded(int offset, ByteBuffer piece) {
        int count = Math.max(0, Math.min(piece.remaining(), chunk.getLength() - offset));
        if (count > 0) {
            source.read(offset, piece.slice(0, count));
            int[] checksums = BlockChecksums.of(piece.slice(0, count));
            System.arraycopy(checksums, 0, blocks, offset / BlockChecksums.BLOCK_BYTES, checksums.length);
        }
        piece.put(count, new byte[piece.remaining() - count]);
    }

    /** Fails with EIO if the bytes that were encoded are not those that the chunk's writer has stored. */
    void verify() {
        if (chunk.getChecksum() != 0 && chunk.getChecksum() != BlockChecksums.extend(0, blocks, chunk.getLength())) {
            throw new FsException(Errno.EIO, "the data does not match the checksum in its record");
        }
    }
}
