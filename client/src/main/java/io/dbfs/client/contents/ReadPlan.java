package io.dbfs.client.contents;

import io.dbfs.client.model.ExtentSource;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.util.List;

/**
 * The data that a read must fetch.
 *
 * @param length total length of the read
 * @param parts data that is not in memory
 * @param missingFrom if not negative, the extents from here on must be fetched first
 */
record ReadPlan(int length, List<Part> parts, long missingFrom) {
    static final ReadPlan END_OF_FILE = new ReadPlan(0, List.of(), -1);

    static ReadPlan of(int length, List<Part> parts) {
        return new ReadPlan(length, parts, -1);
    }

    static ReadPlan missing(long from) {
        return new ReadPlan(0, List.of(), from);
    }

    boolean isMissing() {
        return missingFrom >= 0;
    }

    static FsException lost() {
        return new FsException(Errno.EIO, "no node holds the chunk any more");
    }

    /** A part of a chunk, to be read to position {@code at} of the target. */
    record Part(ExtentSource.Stored source, int at, int length, long fileOffset) {}
}
