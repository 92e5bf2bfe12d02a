package io.dbfs.client.contents;

import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.common.fs.Whence;

/**
 * The result of lseek(2) with SEEK_DATA or SEEK_HOLE, as far as it follows from cached extents.
 *
 * @param offset the result; {@link #NONE}: no data follows
 * @param missingFrom if not negative, the extents from here on must be fetched first
 */
record SeekPlan(long offset, long missingFrom) {
    static final long NONE = -1;

    boolean isMissing() {
        return missingFrom >= 0;
    }

    private static SeekPlan at(long offset) {
        return new SeekPlan(offset, -1);
    }

    private static SeekPlan missing(long from) {
        return new SeekPlan(NONE, from);
    }

    /** Searches committed extents with uncommitted data on top. The caller holds the file's lock. */
    static final class Search {
        private final RangeMap overlay;
        private final ExtentCache committed;
        private final ContentsAttributes contents;
        private final long size;

        Search(RangeMap overlay, ExtentCache committed, ContentsAttributes contents, long size) {
            this.overlay = overlay;
            this.committed = committed;
            this.contents = contents;
            this.size = size;
        }

        /** The first byte of data, or of a hole, at or after {@code offset}; the end of the file counts as a hole. */
        SeekPlan from(long offset, Whence whence) {
            boolean data = whence == Whence.SEEK_DATA;
            long position = offset;
            while (position < size) {
                Span dirty = overlay.spanAt(position);
                if (dirty.data()) {
                    if (data) {
                        return at(position);
                    }
                    position = dirty.end();
                    continue;
                }
                long end = Math.min(dirty.end(), size);
                long stored = Math.min(end, contents.sizeBytes());
                if (position < stored) {
                    long cachedEnd = committed.cachedTo(contents.version(), position);
                    if (cachedEnd <= position) {
                        return missing(position);
                    }
                    Span span = committed.spanAt(position);
                    if (span.data() == data) {
                        return at(position);
                    }
                    position = Math.min(span.end(), Math.min(cachedEnd, stored));
                } else if (data) {
                    position = end;
                } else {
                    return at(position);
                }
            }
            return at(data ? NONE : size);
        }
    }

    /** A run of data or of holes, up to {@code end}. */
    record Span(boolean data, long end) {}
}
