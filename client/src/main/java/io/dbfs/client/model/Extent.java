package io.dbfs.client.model;

/** A range of a file and the source of its bytes. */
public record Extent(long offset, long length, ExtentSource source) {
    public long end() {
        return offset + length;
    }

    /** The part of this extent within [from, to), which must overlap it. */
    public Extent clip(long from, long to) {
        long start = Math.max(offset, from);
        long end = Math.min(end(), to);
        if (start == offset && end == end()) {
            return this;
        }
        return new Extent(start, end - start, start == offset ? source : source.skip(start - offset));
    }
}
