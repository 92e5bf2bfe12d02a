package io.dbfs.client.contents;

import io.dbfs.client.model.ExtentSource;

/** Uncommitted bytes in {@code buffer}, starting at {@code from}. */
record Buffered(ChunkBuffer buffer, int from) implements ExtentSource.Uncommitted {
    @Override
    public ExtentSource skip(long skipped) {
        return new Buffered(buffer, from + (int) skipped);
    }

    @Override
    public boolean continues(ExtentSource before, long length) {
        return before instanceof Buffered other && other.buffer == buffer && other.from + length == from;
    }
}
