package io.dbfs.raft.log;

import io.dbfs.common.buffer.DirectIo;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends to a segment in whole blocks: the last, partly filled one is rewritten with the next record. Its existing bytes do not
 * change, so a torn write cannot damage them. Used by one thread at a time.
 */
final class SegmentWriter implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentWriter.class);
    private static final int BLOCK_BYTES = SegmentHeader.BYTES;
    private static final byte[] PADDING = new byte[BLOCK_BYTES];

    private final FileChannel channel;
    /** Whether each write is durable when it returns. */
    private final boolean isSynchronous;

    private final ByteBuffer buffer;
    /** File offset of the buffer's start. */
    private long bufferOffset = SegmentHeader.BYTES;

    private boolean isWritten = true;

    private SegmentWriter(FileChannel channel, boolean isSynchronous, ByteBuffer buffer) {
        this.channel = channel;
        this.isSynchronous = isSynchronous;
        this.buffer = buffer.clear();
    }

    /**
     * Opens a segment without records for appending.
     *
     * @param buffer from {@link #buffer}, used exclusively by this writer
     */
    static SegmentWriter open(Segment segment, ByteBuffer buffer) throws IOException {
        Path path = segment.path();
        Optional<FileChannel> direct = DirectIo.open(path, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
        if (direct.isPresent()) {
            try {
                // Rewrites the header: a filesystem that accepts O_DIRECT but fails on writes is detected here.
                WholeBuffers.write(
                        direct.get(),
                        0,
                        buffer.clear().put(segment.header().encode()).flip());
                return new SegmentWriter(direct.get(), true, buffer);
            } catch (IOException e) {
                LOG.debug("{} cannot be written with direct I/O: {}", path, e.toString());
                direct.get().close();
            }
        }
        return new SegmentWriter(FileChannel.open(path, StandardOpenOption.WRITE), false, buffer);
    }

    /** A buffer that collects batches. */
    static ByteBuffer buffer(int bytes) {
        return DirectIo.allocate(bytes, 1).get(0);
    }

    /** Offset of the next record. */
    long end() {
        return bufferOffset + buffer.position();
    }

    /** Adds bytes, which may not be written before {@link #sync}. */
    void put(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (!buffer.hasRemaining()) {
                write();
            }
            int part = Math.min(bytes.remaining(), buffer.remaining());
            buffer.put(bytes.slice(bytes.position(), part));
            bytes.position(bytes.position() + part);
            isWritten = false;
        }
    }

    /** Makes all added bytes durable. */
    void sync() throws IOException {
        if (isWritten) {
            return;
        }
        write();
        isWritten = true;
        if (!isSynchronous) {
            channel.force(false);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private void write() throws IOException {
        int filled = buffer.position();
        buffer.put(PADDING, 0, Math.floorMod(-filled, BLOCK_BYTES));
        WholeBuffers.write(channel, bufferOffset, buffer.flip());
        int begun = filled % BLOCK_BYTES;
        buffer.clear();
        buffer.put(0, buffer, filled - begun, begun).position(begun);
        bufferOffset += filled - begun;
    }
}
