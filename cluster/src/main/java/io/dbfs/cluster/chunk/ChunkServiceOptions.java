package io.dbfs.cluster.chunk;

import java.time.Duration;

/**
 * Settings of a {@link ChunkService}.
 *
 * @param uploadsMax concurrent uploads; more are refused with EBUSY
 * @param readsMax concurrent reads; more are queued
 * @param readWait how long a read is queued before it is refused with EBUSY
 * @param readFrameBytes payload of a frame when reading
 * @param stallTimeout an exchange without progress for this long is aborted; also the limit for the next node of a chain
 */
public record ChunkServiceOptions(
        int uploadsMax, int readsMax, Duration readWait, int readFrameBytes, Duration stallTimeout) {
    private static final int UPLOADS_MAX = 256;
    private static final int READS_MAX = 32;
    private static final Duration READ_WAIT = Duration.ofSeconds(4);
    /** Disk reads have this size; the kernel's read-ahead alone would use an eighth of it. */
    private static final int READ_FRAME_BYTES = 1024 * 1024;

    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);

    /** The default settings. */
    public static ChunkServiceOptions defaults() {
        return new ChunkServiceOptions(UPLOADS_MAX, READS_MAX, READ_WAIT, READ_FRAME_BYTES, STALL_TIMEOUT);
    }

    /** Returns the settings for one of many disks, whose buffers and threads add up. */
    public static ChunkServiceOptions ofFurtherDisk() {
        return new ChunkServiceOptions(UPLOADS_MAX / 4, READS_MAX / 4, READ_WAIT, READ_FRAME_BYTES, STALL_TIMEOUT);
    }
}
