package io.dbfs.cluster.leader;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Computes the low watermark of abandoned chunk ids: chunks below it that were not committed yet never will be. The highest id
 * handed out is marked; when the mark is old enough, it becomes the watermark. Not thread-safe.
 */
final class AbandonedChunkWatermark {
    private final long afterNanos;
    private long markedId;
    private long markedAtNanos;

    AbandonedChunkWatermark(Duration after) {
        afterNanos = after.toNanos();
    }

    /** Called when leadership begins: ids below {@code nextId} were reserved by earlier leaders. */
    void begin(long nextId, long nowNanos) {
        markedId = nextId;
        markedAtNanos = nowNanos;
    }

    /** The new watermark, if one is due. {@code nextId}: all ids below it are handed out; 0: none since the last call. */
    OptionalLong advance(long nextId, long nowNanos) {
        if (nowNanos - markedAtNanos < afterNanos) {
            return OptionalLong.empty();
        }
        long watermark = markedId;
        markedId = Math.max(markedId, nextId);
        markedAtNanos = nowNanos;
        return OptionalLong.of(watermark);
    }
}
