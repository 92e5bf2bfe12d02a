package io.dbfs.client.contents;

/**
 * Detects sequential reading from the most recent reads. They may arrive in any order, because the kernel sends the
 * requests of one stream from several threads. Reads count as sequential if they cover most of the range that they
 * span; proximity is not enough, because random reads of a small file are also close together. Not thread-safe.
 */
final class ReadPattern {
    /** The maximum distance between reads of one stream. */
    static final long DISORDER_BYTES = 8 << 20;

    /** Shorter streams, such as database pages or small files, are not worth reading ahead. */
    private static final long STREAM_BYTES = 128 << 10;

    /** Only the second half of a longer range is counted, so that the end of a stream is detected. */
    private static final long SPAN_MAX_BYTES = 8 * DISORDER_BYTES;

    private boolean begun;
    private long from;
    private long to;
    /** The bytes read in the range [from, to), including repeated reads. */
    private long bytesRead;

    /** Records a read, and returns whether it continues a sequential stream. */
    boolean continues(long offset, int length) {
        boolean isNear = begun && offset != 0 && Math.abs(offset - to) <= DISORDER_BYTES;
        long first = Math.min(from, offset);
        long last = Math.max(to, offset + length);
        boolean isSparse = 2 * (bytesRead + length) < last - first;
        if (!isNear || (isSparse && last - first > DISORDER_BYTES)) {
            begun = true;
            from = offset;
            to = offset + length;
            bytesRead = length;
            return false;
        }
        from = first;
        to = last;
        bytesRead += length;
        if (to - from > SPAN_MAX_BYTES) {
            from += (to - from) / 2;
            bytesRead /= 2;
        }
        return !isSparse && to - from >= STREAM_BYTES;
    }

    /** Returns the end of the range read so far, at which the next read is expected. */
    long end() {
        return to;
    }
}
