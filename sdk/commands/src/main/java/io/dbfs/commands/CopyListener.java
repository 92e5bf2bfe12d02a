package io.dbfs.commands;

import com.google.protobuf.ByteString;
import io.dbfs.files.FileInfo;

/** Receives the progress and the results of copies. Thread-safe. */
public interface CopyListener {
    /** Adds a file that the scan has found to the totals. */
    void expect(long sizeBytes);

    /** Marks the totals as final. */
    void scanned();

    /** Counts copied bytes. The count is negative if some must be copied again. */
    void addBytes(long count);

    /** Reports that a file is queued at a gateway behind this number of requests. */
    void waiting(ByteString path, int requests);

    /** Reports a file that was copied. */
    void copied(FileInfo file);

    /** Counts a file that was copied or skipped, or has failed. */
    void addFile();

    /** Reports a failure that does not stop the other copies. */
    void failed(String line);

    /** Marks the end of all copies. */
    void close();
}
