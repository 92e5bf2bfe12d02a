package io.dbfs.cluster.chunk.store;

import io.dbfs.rpc.wire.WirePayload;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/**
 * Whole blocks of a chunk's file, which stays open until this is closed. They are sent with sendfile(2), without a copy in user
 * space; the receiver verifies them.
 */
public final class ChunkRange implements WirePayload, AutoCloseable {
    private final OpenChunk chunk;
    private final int offset;
    private final int bytes;
    private final Runnable release;

    ChunkRange(OpenChunk chunk, int offset, int bytes, Runnable release) {
        this.chunk = chunk;
        this.offset = offset;
        this.bytes = bytes;
        this.release = release;
    }

    /** The stored CRC32C of each block. */
    public int[] checksums() {
        return chunk.checksums(offset, bytes);
    }

    @Override
    public int bytes() {
        return bytes;
    }

    @Override
    public int writeTo(WritableByteChannel channel, int from) throws IOException {
        return chunk.transfer(offset + from, bytes - from, channel);
    }

    @Override
    public void close() {
        release.run();
    }
}
