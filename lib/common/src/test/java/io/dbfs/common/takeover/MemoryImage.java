package io.dbfs.common.takeover;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Shared memory for tests. It is a mapped file, as in a daemon, so it does not count towards the limit of direct memory, although killed
 * daemons keep their images for a while.
 */
public final class MemoryImage implements SharedMemory {
    private final ByteBuffer bytes;
    private final List<Long> discarded = new CopyOnWriteArrayList<>();

    public MemoryImage(int sizeBytes) {
        try (FileChannel file = FileChannel.open(
                Files.createTempFile("dbfs-image", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            bytes = file.map(FileChannel.MapMode.PRIVATE, 0, sizeBytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long sizeBytes() {
        return bytes.capacity();
    }

    @Override
    public ByteBuffer slice(long offset, int length) {
        return bytes.slice((int) offset, length).order(ByteOrder.nativeOrder());
    }

    @Override
    public void discard(long offset, long length) {
        bytes.put((int) offset, new byte[(int) length]);
        discarded.add(length);
    }

    /** The lengths of the ranges that were discarded. */
    public List<Long> discarded() {
        return List.copyOf(discarded);
    }

    /** Returns the state of one instant, as a kill would leave it, although other threads may still be changing it. */
    public MemoryImage copy() {
        MemoryImage copy = new MemoryImage(bytes.capacity());
        do {
            copy.bytes.put(0, bytes, 0, bytes.capacity());
        } while (copy.bytes.mismatch(bytes) >= 0);
        return copy;
    }
}
