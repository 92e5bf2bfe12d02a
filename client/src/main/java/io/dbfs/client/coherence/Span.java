package io.dbfs.client.coherence;

/**
 * A byte range of a file.
 *
 * @param offset of the first byte
 * @param length at least 1, except for {@link #ALL}
 */
public record Span(long offset, long length) {
    /** The whole file, whatever its size. */
    public static final Span ALL = new Span(0, 0);
}
