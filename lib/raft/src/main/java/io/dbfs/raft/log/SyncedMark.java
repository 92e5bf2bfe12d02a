package io.dbfs.raft.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The index of the last synced record, in a file beside the segments. Records up to it were acknowledged, so an unreadable one is
 * damaged, not torn. The mark is written after each sync and before the acknowledgement, but not synced itself: it survives a
 * killed process in the page cache, and after a power loss it may only be outdated. It is therefore a lower bound. Before the log
 * is truncated below it, the mark is lowered durably. Used by one thread at a time.
 */
final class SyncedMark implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SyncedMark.class);
    private static final String NAME = "synced";
    private static final int CRC_OFFSET = Long.BYTES;
    private static final int BYTES = CRC_OFFSET + Integer.BYTES;

    private final FileChannel channel;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BYTES);
    private long index;

    private SyncedMark(FileChannel channel, long index) {
        this.channel = channel;
        this.index = index;
    }

    /** Opens a log's mark; 0 for a log of an earlier version, which has none. */
    static SyncedMark open(Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        boolean isNew = Files.notExists(path);
        FileChannel channel =
                FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        try {
            SyncedMark mark = new SyncedMark(channel, read(channel, path));
            if (isNew) {
                // Allocates the file's bytes, so that later writes change no metadata.
                mark.write(0);
                channel.force(true);
            }
            return mark;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Records up to this index were synced, unless truncated since. */
    long index() {
        return index;
    }

    /** Raises the mark after a sync, before the acknowledgement. */
    void raise(long synced) throws IOException {
        if (synced > index) {
            write(synced);
        }
    }

    /** Lowers the mark durably, before the records after {@code lastKept} are truncated. */
    void lower(long lastKept) throws IOException {
        if (lastKept < index) {
            write(lastKept);
            channel.force(true);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private void write(long next) throws IOException {
        buffer.clear().putLong(next).putInt(crc(buffer));
        WholeBuffers.write(channel, 0, buffer.flip());
        index = next;
    }

    /** An unreadable mark is no reason to fail: most damage is detected from the records themselves. */
    private static long read(FileChannel channel, Path path) throws IOException {
        ByteBuffer bytes = WholeBuffers.read(channel, 0, ByteBuffer.allocate(BYTES));
        if (bytes.remaining() == 0) {
            return 0;
        }
        if (bytes.remaining() < BYTES || bytes.getInt(CRC_OFFSET) != crc(bytes) || bytes.getLong(0) < 0) {
            LOG.warn("{} is damaged and reset: damage of the log's last record would not be detected", path);
            return 0;
        }
        return bytes.getLong(0);
    }

    private static int crc(ByteBuffer mark) {
        CRC32C crc = new CRC32C();
        crc.update(mark.slice(0, CRC_OFFSET));
        return (int) crc.getValue();
    }
}
