package io.dbfs.cluster.chunk.store;

import io.dbfs.common.buffer.DirectIo;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A new file, written sequentially by one thread.
 *
 * <p>Large pieces can bypass the page cache. Small ones, which are likely to be read soon, and the file's end use it.
 */
final class ChunkOutput implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkOutput.class);

    private final Path path;
    private final FileChannel buffered;
    /** Whether {@link #direct} is still to be opened. */
    private boolean wantsDirect;

    private @Nullable FileChannel direct;
    private long length;

    /**
     * Creates the file.
     *
     * @param wantsDirect whether large pieces bypass the page cache if the filesystem supports it
     */
    ChunkOutput(Path path, boolean wantsDirect) throws IOException {
        this.path = path;
        this.wantsDirect = wantsDirect;
        this.buffered = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** Appends the bytes; does not change the buffer's position. */
    void append(ByteBuffer bytes) throws IOException {
        ByteBuffer rest = bytes.duplicate();
        if (DirectIo.suits(rest, length)) {
            writeDirect(rest);
        }
        write(buffered, rest);
    }

    /** Falls back to the page cache after a failure; if the disk is at fault, that write fails as well. */
    private void writeDirect(ByteBuffer rest) throws IOException {
        if (wantsDirect) {
            wantsDirect = false;
            direct = DirectIo.open(path, StandardOpenOption.WRITE).orElse(null);
        }
        if (direct == null) {
            return;
        }
        try {
            write(direct, rest);
        } catch (IOException e) {
            LOG.info("{} falls back to the page cache: {}", path, e.toString());
            closeDirect();
        }
    }

    private void write(FileChannel target, ByteBuffer rest) throws IOException {
        while (rest.hasRemaining()) {
            length += target.write(rest, length);
        }
    }

    /** Ends writing and transfers the channel to the caller, who makes the file durable and closes it. */
    FileChannel release() throws IOException {
        closeDirect();
        return buffered;
    }

    private void closeDirect() throws IOException {
        if (direct != null) {
            direct.close();
            direct = null;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            closeDirect();
        } finally {
            buffered.close();
        }
    }
}
