package io.dbfs.client.lease;

import io.dbfs.client.connection.Clusters;
import io.dbfs.client.connection.Connection;
import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.contents.HomeClusters;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.names.lease.LeaseHolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A mount's view of supernode and clusters under directory leases, with the threads that ship and renew. Thread-safe. */
public final class DirectoryLeases implements Clusters, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLeases.class);

    /** The retry delay after an immediate failure, such as a rejected certificate. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A daemon exits within 30 s of a shutdown request, and must have logged its losses by then. */
    private static final long CLOSE_SECONDS = 20;

    private final Connection connection;
    private final TimeSource time;
    private final NewFiles files;
    private final NewFileSender sender;
    private final LostChanges lost;
    private final HeldLeases held;
    private final JournalShipper shipper;
    private final NamesClient names;
    private final List<Thread> threads = new ArrayList<>();
    private final ConcurrentMap<ClusterId, ContentsClient> clusters = new ConcurrentHashMap<>();

    private interface Step {
        void run() throws InterruptedException;
    }

    /** Sends no request before a lease is wanted. */
    public DirectoryLeases(Connection connection, LeaseOptions options, KeptStore store) {
        this.time = options.time();
        this.connection = connection;
        files = new NewFiles(options, store);
        sender = new NewFileSender(files, connection::cluster, options);
        lost = new LostChanges(connection.names(), store);
        held = new HeldLeases(files, lost, options, store);
        shipper = new JournalShipper(held, files, sender, connection, options);
        LeaseRequests requests = new LeaseRequests(held, shipper, connection, options.time());
        LeasedChanges changes = new LeasedChanges(
                connection.names(), held, shipper, requests, new LeaseDemand(options), new TreeRemoval(options));
        names = new LeasedNamesClient(connection.names(), held, shipper, changes, lost);
        threads.add(repeating("dbfs-journal", shipper::shipNext));
        threads.add(repeating("dbfs-leases", requests::renewNext));
        for (int number = 1; number <= NewFiles.UPLOADS_MAX; number++) {
            threads.add(repeating("dbfs-packs-" + number, shipper::storeNextPack));
        }
    }

    private Thread repeating(String name, Step step) {
        return DaemonThreads.create(name, () -> {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    step.run();
                } catch (InterruptedException closed) {
                    return;
                } catch (FsException e) {
                    if (e.errno() != Errno.EINTR) {
                        LOG.warn("changes under directory leases are waiting for the servers: {}", e.getMessage());
                    }
                    LockSupport.parkNanos(RETRY_NANOS);
                } catch (RuntimeException bug) {
                    // If only this thread exited, the others could keep leases that are never returned.
                    LOG.error("{} failed", name, bug);
                    Optional.ofNullable(held.current()).ifPresent(holder -> held.drop(holder, "an internal error"));
                    LockSupport.parkNanos(RETRY_NANOS);
                }
            }
        });
    }

    /** Starts the threads. Must precede any operation. */
    public void start(MountCaches caches, HomeClusters homes) {
        sender.attach(homes);
        held.attach(caches);
        threads.forEach(Thread::start);
    }

    /** The namespace. */
    public NamesClient names() {
        return names;
    }

    @Override
    public ContentsClient of(ClusterId cluster) {
        ContentsClient direct = connection.cluster(cluster);
        return clusters.computeIfAbsent(
                cluster, id -> new LeasedContentsClient(id, direct, files, sender, lost, StoragePolicy.DEFAULT));
    }

    /**
     * Ships and ends the journal of the previous daemon, which returns its leases, so that no copy of a directory has to be kept. Must
     * precede any operation. If it fails like a request, it can be called again.
     */
    public void recover() {
        LeaseHolder holder =
                Optional.ofNullable(held.current()).or(() -> held.inherit(time)).orElse(null);
        while (holder != null && holder.equals(held.current())) {
            if (shipper.flush() && holder.equals(held.current())) {
                try {
                    shipper.end(holder);
                    held.drop(holder, "the journal of the previous daemon has ended");
                } catch (FsException e) {
                    // If the journal was revoked, the next flush closes it.
                    held.failed(holder, e);
                }
            }
        }
    }

    /** Flushes the journal when the mount closes. Gives up after 20 s, and logs the lost changes. */
    public void drain() {
        withDeadline(holder -> shipper.flushChanges());
    }

    /** As {@link #drain}, and returns all leases. */
    @Override
    public void close() {
        try {
            withDeadline(holder -> {
                if (shipper.flush() && holder.equals(held.current())) {
                    threads.forEach(Thread::interrupt);
                    shipper.end(holder);
                }
            });
        } finally {
            threads.forEach(Thread::interrupt);
        }
    }

    private void withDeadline(Consumer<LeaseHolder> shipping) {
        LeaseHolder holder = held.current();
        if (holder == null) {
            return;
        }
        Future<?> deadline = CompletableFuture.runAsync(
                () -> held.drop(holder, "the mount is stopping and the servers are not responding"),
                CompletableFuture.delayedExecutor(
                        CLOSE_SECONDS, TimeUnit.SECONDS, DaemonThreads.executor("lease-deadline")));
        try {
            shipping.accept(holder);
        } catch (FsException e) {
            held.drop(holder, "the mount is stopping: " + e.getMessage());
        } finally {
            deadline.cancel(false);
        }
    }
}
