package io.dbfs.client.contents;

import java.time.Duration;

/**
 * Limits of write-back.
 *
 * @param inlineBytes up to this size, dirty data is sent inline with the commit
 * @param batchBytes a batch of this size is committed at once
 * @param batchesMax uncommitted batches per file; further writes wait
 * @param commitDelay a batch is committed after this at the latest
 * @param timeout limit of every wait
 */
public record WriteLimits(int inlineBytes, long batchBytes, int batchesMax, Duration commitDelay, Duration timeout) {
    /** The {@link #inlineBytes} of mounts. */
    public static final int INLINE_BYTES = 32 << 10;

    /** The maximum size of a new file that waits for a pack. This is the inline limit of a commit, which is the fallback. */
    static final int PACKED_BYTES_MAX = 1 << 20;
}
