package io.dbfs.daemon;

import io.dbfs.common.takeover.SharedMemory;
import io.dbfs.fuse.libfuse.KilledDaemons;
import io.dbfs.natives.MemoryFile;
import io.dbfs.natives.ReadableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** The shared memory of a mount, mapped into this daemon. */
record MappedMemory(MemoryFile mapped) implements SharedMemory {
    /** Only address space. It has room for the largest write buffer in segments of either size. */
    private static final long SIZE_BYTES = 40L << 30;

    static MappedMemory create() throws IOException {
        return new MappedMemory(MemoryFile.create(KilledDaemons.KEPT_MEMORY, SIZE_BYTES));
    }

    static MappedMemory of(ReadableFile file) throws IOException {
        return new MappedMemory(MemoryFile.map(file, SIZE_BYTES));
    }

    @Override
    public long sizeBytes() {
        return SIZE_BYTES;
    }

    @Override
    public ByteBuffer slice(long offset, int bytes) {
        return mapped.slice(offset, bytes);
    }

    @Override
    public void discard(long offset, long bytes) {
        try {
            mapped.discard(offset, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
