package io.dbfs.client.snapshot;

import io.dbfs.client.codec.SnapshotCalls;
import io.dbfs.client.connection.SnapshotClient;
import io.dbfs.client.model.SnapshotInfo;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.SnapshotAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A snapshot whose lifetime is renewed until it is closed. Thread-safe. */
final class TemporarySnapshot implements SnapshotAccess.Temporary {
    private static final Logger LOG = LoggerFactory.getLogger(TemporarySnapshot.class);
    private static final Duration LIFETIME = Duration.ofMinutes(10);
    private static final long RENEWAL_MINUTES = 1;

    private final SnapshotClient client;
    private final SnapshotTree tree;
    private final SnapshotInfo snapshot;
    private final ScheduledFuture<?> renewal;

    /** Takes the snapshot. */
    TemporarySnapshot(SnapshotClient client, ScheduledExecutorService timer, Executor workers, SnapshotTree tree) {
        this.client = client;
        this.tree = tree;
        this.snapshot = client.call(SnapshotCalls.keepTemporary(
                0, LIFETIME, ThreadLocalRandom.current().nextLong()));
        this.renewal = timer.scheduleWithFixedDelay(
                () -> workers.execute(() -> keep(LIFETIME)), RENEWAL_MINUTES, RENEWAL_MINUTES, TimeUnit.MINUTES);
    }

    @Override
    public Instant time() {
        return snapshot.time();
    }

    @Override
    public Optional<InodeId> enter(InodeId directory) {
        return tree.enter(directory, snapshot.name())
                .map(entry -> entry.attributes().inode());
    }

    @Override
    public void close() {
        if (renewal.cancel(false)) {
            keep(Duration.ZERO);
        }
    }

    /**
     * Failures are not propagated, because the next renewal repeats the request and the snapshot expires automatically.
     */
    private void keep(Duration lifetime) {
        try {
            var _ = client.call(SnapshotCalls.keepTemporary(snapshot.epoch(), lifetime, 0));
        } catch (FsException failure) {
            LOG.warn(
                    "cannot {} the temporary snapshot {}: {}",
                    lifetime.isZero() ? "delete" : "renew",
                    snapshot.name(),
                    failure.getMessage());
        }
    }
}
