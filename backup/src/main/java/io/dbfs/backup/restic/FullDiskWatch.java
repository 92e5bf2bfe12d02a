package io.dbfs.backup.restic;

import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.natives.ProcessUser;
import java.io.File;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Detects a backup that hangs because its directory is full. If an upload fails just before the last one is queued, restic 0.14 waits
 * forever and prints nothing. Any thread may call {@link #progressed}.
 */
final class FullDiskWatch {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** restic deletes the files that it could not complete, so the space of two packs of the default size may be free. */
    private static final long FREE_BYTES_MIN = 48L << 20;

    private final StallTimer timer;
    private final BooleanSupplier isFull;
    private CompletableFuture<Boolean> probe = CompletableFuture.completedFuture(false);

    FullDiskWatch(Duration timeout, BooleanSupplier isFull) {
        timer = new StallTimer(timeout, /* countsReads= */ true);
        this.isFull = isFull;
    }

    static FullDiskWatch of(File directory) {
        // Some filesystems report no sizes at all, and only root can use the reserved blocks.
        return new FullDiskWatch(
                TIMEOUT,
                () -> directory.getTotalSpace() > 0
                        && (ProcessUser.id() == 0 ? directory.getFreeSpace() : directory.getUsableSpace())
                                < FREE_BYTES_MIN);
    }

    void progressed() {
        timer.progressed();
    }

    /** Does not block, even if the directory is on an unreachable file server. */
    boolean isStuck(Process restic) {
        if (probe.isDone() && !probe.join() && timer.isStalled(restic)) {
            probe = CompletableFuture.supplyAsync(
                    isFull::getAsBoolean, task -> DaemonThreads.start("restic-space", task));
        }
        return probe.getNow(false);
    }
}
