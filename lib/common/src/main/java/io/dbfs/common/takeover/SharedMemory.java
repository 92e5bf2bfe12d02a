package io.dbfs.common.takeover;

import java.nio.ByteBuffer;

/** Memory that outlives this process. It starts out as zeros, and only the pages that were written use memory. Thread-safe. */
public interface SharedMemory {
    long sizeBytes();

    /** Returns a direct buffer in the native byte order, which stays valid for the life of the process. */
    ByteBuffer slice(long offset, int bytes);

    /** Returns the whole pages within a range to the system. Their contents are lost. */
    void discard(long offset, long bytes);
}
