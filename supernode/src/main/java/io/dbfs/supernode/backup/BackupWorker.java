package io.dbfs.supernode.backup;

import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ScheduledBackupStatus;
import io.dbfs.raft.backup.BackupDownload;
import io.dbfs.raft.backup.BackupKey;
import io.dbfs.rpc.Channels;
import io.dbfs.support.host.DiskSpace;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the scheduled backups of a supernode process on a thread of their own, so that a slow disk delays nothing else. Thread-safe. */
public final class BackupWorker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupWorker.class);
    /** The delay after a start is random, so that hosts that boot together do not all read the metadata at once. */
    private static final long START_DELAY_SECONDS_MIN = 60;

    private static final long START_DELAY_SECONDS_MAX = 300;
    /** Limits a backup to 50 pages of 1 MiB per second, which leaves the leaders time for their clients. */
    private static final long PAGE_PAUSE_MILLIS = 20;

    private final BackupPolicy policy;
    private final String owner;
    private final TransportSecurity security;
    private final BackupSpace space;
    private final BackupSchedule schedule;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(DaemonThreads.factory("supernode-backup"));
    private volatile Supplier<List<String>> supernodes = List::of;

    /**
     * @param owner the Raft address of this process
     * @param reserveBytes the supernode's reserve of free disk space
     */
    public BackupWorker(
            BackupPolicy policy,
            String owner,
            long reserveBytes,
            TransportSecurity security,
            TimeSource time,
            RandomGenerator random) {
        this.policy = policy;
        this.owner = owner;
        this.security = security;
        space = new BackupSpace(policy.spaceBytes(), reserveBytes, DiskSpace::of);
        Duration startDelay = Duration.ofSeconds(random.nextLong(START_DELAY_SECONDS_MIN, START_DELAY_SECONDS_MAX));
        schedule = new BackupSchedule(policy, this::open, this::create, time, startDelay);
    }

    /** Starts the thread. {@code addresses} returns the API addresses of all supernode processes. */
    public void start(Supplier<List<String>> addresses) {
        supernodes = addresses;
        thread.execute(() -> {
            try {
                while (true) {
                    TimeUnit.MILLISECONDS.sleep(schedule.run().toMillis());
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private BackupDirectory open() throws IOException {
        return BackupDirectory.open(policy.directory(), owner, security.system().id());
    }

    private StoredBackup create(BackupDirectory directory, Instant now) throws IOException {
        long[] writtenBytes = {0};
        // Servers refuse backups over plain connections, even while a system is being moved to TLS.
        try (Channels channels = new Channels(security.alwaysEncrypted())) {
            BackupKey key = BackupDownload.to(
                    directory.begin(), GrpcBackupSource.connect(channels, supernodes.get()), now, page -> {
                        space.makeRoom(directory, writtenBytes[0], page.getSerializedSize());
                        writtenBytes[0] += page.getSerializedSize();
                        pause();
                    });
            return directory.commit(key);
        }
    }

    private static void pause() throws InterruptedIOException {
        try {
            TimeUnit.MILLISECONDS.sleep(PAGE_PAUSE_MILLIS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the backup was cancelled");
        }
    }

    /** Returns the backups as of the last check, which happens once a minute. Does no I/O. */
    public ScheduledBackupStatus status() {
        return schedule.status();
    }

    /** Registers the metrics of the backups. */
    public void describe(Metrics metrics) {
        schedule.describe(metrics);
    }

    /** Cancels a backup in progress. */
    @Override
    public void close() {
        thread.shutdownNow();
        if (!DaemonThreads.finish(thread)) {
            LOG.warn("a backup in {} is still running after shutdown", policy.directory());
        }
    }
}
