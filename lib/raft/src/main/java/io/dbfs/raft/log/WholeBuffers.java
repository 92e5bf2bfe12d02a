package io.dbfs.raft.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Reads and writes of whole buffers, without short transfers. */
final class WholeBuffers {
    private WholeBuffers() {}

    /** Fills a buffer from a file offset, and flips it; short only at the end of the file. */
    static ByteBuffer read(FileChannel channel, long offset, ByteBuffer into) throws IOException {
        long next = offset;
        while (into.hasRemaining()) {
            int bytes = channel.read(into, next);
            if (bytes < 0) {
                break;
            }
            next += bytes;
        }
        return into.flip();
    }

    /** Writes the buffer's remaining bytes. */
    static void write(FileChannel channel, long offset, ByteBuffer from) throws IOException {
        long next = offset;
        while (from.hasRemaining()) {
            next += channel.write(from, next);
        }
    }
}
