package io.dbfs.search;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Indexes all inodes again after a failover, because no change log names the files that have lost changes. The index stays in use
 * meanwhile, so quotas remain in force. Used by one thread.
 */
final class Rescan {
    /**
     * The wait for a failover to complete. After that, files are indexed as unsized, and are read again when their
     * cluster answers.
     */
    private static final long FAILOVER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final InodeIndex store;
    private final ClusterContents contents;
    private final LongSupplier nanoTime;
    private long failoverCount;
    private long beganNanos;
    private long lastInode;

    enum Progress {
        WAITING,
        RUNNING,
        DONE
    }

    Rescan(InodeIndex store, ClusterContents contents, LongSupplier nanoTime) {
        this.store = store;
        this.contents = contents;
        this.nanoTime = nanoTime;
    }

    /** Indexes the next inodes. Another failover restarts the scan. */
    Progress step(Failovers failovers) throws IOException {
        if (failovers.count() != failoverCount) {
            failoverCount = failovers.count();
            beganNanos = nanoTime.getAsLong();
            lastInode = 0;
        }
        if (lastInode == 0
                && nanoTime.getAsLong() - beganNanos < FAILOVER_NANOS
                && !contents.reconnect(failovers.homes())) {
            return Progress.WAITING;
        }
        Optional<Long> last = store.indexAfter(lastInode);
        if (last.isEmpty()) {
            store.refresh();
            return Progress.DONE;
        }
        lastInode = last.get();
        return Progress.RUNNING;
    }
}
