package io.dbfs.client.contents;

/**
 * Recognizes a program that reads a file from front to back, by its last reads. They may come in any order, because the kernel sends the
 * requests of one stream from several threads, but together they cover most of the range that they are in: random reads of a small file
 * are near each other as well. Not thread-safe.
 */
final class ReadPattern {
    /** How far apart reads of one stream are at most. */
    static final long DISORDER_BYTES = 8 << 20;

    /** Shorter ones are not worth reading ahead: the pages of a database's table, or a small file. */
    private static final long STREAM_BYTES = 128 << 10;

    /** A longer range is counted by its second half alone, so that a stream that ends is noticed. */
    private static final long SPAN_MAX_BYTES = 8 * DISORDER_BYTES;

    private boolean begun;
    private long from;
    private long to;
    /** Of the range [from, to), each as often as it was read. */
    private long bytesRead;

    /** Notes a read; returns whether it goes on with a stream. */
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

    /** The end of what was read: what follows is read next. */
    long end() {
        return to;
    }
}
