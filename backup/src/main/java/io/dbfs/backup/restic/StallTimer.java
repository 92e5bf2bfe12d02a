package io.dbfs.backup.restic;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects a process that makes no progress. Any thread may call {@link #progressed}. */
final class StallTimer {
    private static final Logger LOG = LoggerFactory.getLogger(StallTimer.class);

    /** A restic that only refreshes its lock reads less than this in an hour. */
    private static final long PROGRESS_BYTES = 256 << 10;

    private final Duration timeout;
    private final boolean countsReads;
    private long readBytes;
    private volatile long progressNanos = System.nanoTime();

    /** If reads count as progress, the detection takes up to twice the timeout. */
    StallTimer(Duration timeout, boolean countsReads) {
        this.timeout = timeout;
        this.countsReads = countsReads;
    }

    void progressed() {
        progressNanos = System.nanoTime();
    }

    /** Returns true at most once in each period of the timeout. */
    boolean isStalled(Process process) {
        if (System.nanoTime() - progressNanos < timeout.toNanos()) {
            return false;
        }
        progressed();
        if (!countsReads || !process.isAlive()) {
            return true;
        }
        long before = readBytes;
        try {
            readBytes = Long.parseLong(Files.readAllLines(Path.of("/proc/" + process.pid() + "/io"))
                    .get(0)
                    .replaceAll("\\D", ""));
            return readBytes - before < PROGRESS_BYTES;
        } catch (IOException unknown) {
            LOG.debug("the progress of restic is unknown", unknown);
            return false;
        }
    }
}
