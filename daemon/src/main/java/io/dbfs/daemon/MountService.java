package io.dbfs.daemon;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.SquashedFileSystem;
import io.dbfs.client.connection.CertificateDiagnosis;
import io.dbfs.client.connection.CertificateRenewal;
import io.dbfs.client.connection.CertificateRenewer;
import io.dbfs.client.model.MountIdentity.Restarts;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.daemon.process.ProcessMetrics;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.daemon.process.RunRecord;
import io.dbfs.daemon.process.ShutdownSequence;
import io.dbfs.fuse.Mount;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.fuse.mount.Mounts;
import io.dbfs.rpc.Channels;
import io.dbfs.support.http.MetricsEndpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A mount served by this process: checks the directory, mounts, and registers the daemon for other commands. */
public final class MountService {
    private static final Logger LOG = LoggerFactory.getLogger(MountService.class);
    /** Nodes report every second, and to a new supernode immediately. */
    private static final Duration STATISTICS_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(20);

    private static final int METRICS_ATTEMPTS = 30;

    private final MountPlan plan;
    private final Run run;
    private final ShutdownSequence lifetime;
    private final Metrics metrics;
    private final KeeperLink keeper;

    /**
     * Creates the service for one mount.
     *
     * @param metrics the metrics of this process
     */
    public MountService(MountPlan plan, Run run, ShutdownSequence lifetime, Metrics metrics, KeeperLink keeper) {
        this.plan = plan;
        this.run = run.withKeeper(keeper.address());
        this.lifetime = lifetime;
        this.metrics = metrics;
        this.keeper = keeper;
    }

    /** Checks the mount point before anything is started; prints a message if a dead mount was removed. */
    public static void prepare(MountPlan plan, PrintWriter out) {
        if (MountPoints.clearDeadMount(plan.mountPoint())) {
            out.println(plan.mountPoint() + ": removed a stale mount left by a killed daemon");
        }
        MountPoints.prepare(plan.mountPoint(), plan.options());
    }

    /**
     * Connects and mounts. The shutdown sequence first unmounts, so that programs can no longer write, and then closes
     * the filesystem, which flushes its data.
     *
     * @return the supernode addresses that the mount uses
     */
    public SupernodeAddresses start(TransportSecurity protection) throws IOException {
        lifetime.add("metrics", MetricsEndpoint.start(plan.metrics(), protection, metrics));
        Metrics own = describe();
        TransportSecurity security = protection.identified();
        keeper.createStore(plan);
        DbfsFileSystem fileSystem = lifetime.add("write-back", connect(security, own));
        keepCertificate(fileSystem.supernodes(), security);
        awaitStatistics(fileSystem, plan);
        Mount mount = lifetime.add("mount " + plan.mountPoint(), mount(fileSystem, own));
        keeper.keep(mount, plan.mountPoint(), MountTraits.of(fileSystem.tree()));
        keeper.onRetire(flush -> Retirement.run(mount, fileSystem, flush));
        lifetime.add("idle memory", IdleMemory.start(fileSystem::trimBuffers));
        lifetime.add("run record", RunRecord.write(RunDirectory.ofThisUser(), run, fileSystem.supernodes()));
        shutDownOnUnmount(mount, plan.mountPoint(), lifetime);
        return fileSystem.supernodes();
    }

    /** Mounts at once, and connects as soon as the servers allow it. */
    public WaitingMount startWaiting(TransportSecurity protection) throws IOException {
        lifetime.add("metrics", MetricsEndpoint.start(plan.metrics(), protection, metrics));
        Metrics own = describe();
        TransportSecurity security = protection.identified();
        keeper.createStore(plan);
        SupernodeAddresses supernodes = new SupernodeAddresses(plan.config().supernodes());
        WaitingMount mount = newWaitingMount(supernodes, security, own, /* persistent= */ true);
        mount.start(() -> connectWithStatistics(security, own));
        return register(mount, supernodes);
    }

    /**
     * Stops the previous daemon, if it is still running, and takes over its mount.
     *
     * @param persistent whether the mount was started with {@link #startWaiting}
     */
    public WaitingMount takeOver(TransportSecurity protection, boolean persistent)
            throws IOException, InterruptedException {
        TransportSecurity security = protection.identified();
        keeper.requireSameMount(plan);
        if (keeper.isReload()) {
            Rehearsal.run(connect(plan, security, new Channels(security), KeptStore.NONE, Optional.empty()), plan);
        }
        Metrics own = describe();
        // Waiting for statistics would prolong the pause whenever a node is down.
        return resume(keeper.inherit(plan), protection, own, persistent, () -> connect(security, own));
    }

    /**
     * As {@link #takeOver}, for a daemon that also runs the servers, and has started them again.
     *
     * @param descriptor from {@link KeeperLink#inherit}
     */
    public WaitingMount takeOverWithServers(int descriptor, TransportSecurity protection)
            throws IOException, InterruptedException {
        Metrics own = describe();
        return resume(descriptor, protection, own, false, () -> connectWithStatistics(protection.identified(), own));
    }

    private WaitingMount resume(
            int descriptor,
            TransportSecurity protection,
            Metrics own,
            boolean persistent,
            WaitingMount.Connector connector)
            throws IOException, InterruptedException {
        SupernodeAddresses supernodes = new SupernodeAddresses(plan.config().supernodes());
        WaitingMount mount = newWaitingMount(supernodes, protection.identified(), own, persistent);
        try {
            mount.resume(descriptor, connector);
            DaemonThreads.start("metrics", () -> serveMetricsWhenFree(protection));
            return register(mount, supernodes);
        } catch (IOException | RuntimeException e) {
            // An orderly exit would unmount.
            keeper.abort(e);
            throw e;
        }
    }

    /** Before Linux 5.9, a previous daemon that is stuck keeps its port until this one has answered the requests for which it waits. */
    private void serveMetricsWhenFree(TransportSecurity protection) {
        for (int attempt = 1; ; attempt++) {
            try {
                lifetime.add("metrics", MetricsEndpoint.start(plan.metrics(), protection, metrics));
                return;
            } catch (IOException e) {
                if (attempt == METRICS_ATTEMPTS) {
                    LOG.error("{}: metrics are not served: {}", plan.mountPoint(), e.getMessage());
                    return;
                }
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            } catch (CommandFailure stopping) {
                LOG.debug("metrics are not served: {}", stopping.getMessage());
                return;
            }
        }
    }

    private WaitingMount newWaitingMount(
            SupernodeAddresses supernodes, TransportSecurity security, Metrics own, boolean persistent)
            throws IOException {
        // Started before the connection, which may need a renewed certificate.
        keepCertificate(supernodes, security);
        WaitingMount mount = lifetime.add(
                "mount " + plan.mountPoint(),
                new WaitingMount(plan, operations(own), lifetime::requestShutdown, keeper, persistent));
        mount.onConnected(current -> current.listen(supernodes::learn));
        return mount;
    }

    private WaitingMount register(WaitingMount mount, SupernodeAddresses supernodes) throws IOException {
        lifetime.add("idle memory", IdleMemory.start(mount::trimBuffers));
        try {
            lifetime.add("run record", RunRecord.write(RunDirectory.ofThisUser(), run, supernodes));
        } catch (IOException e) {
            if (!keeper.inherits()) {
                throw e;
            }
            // This failure must not stop the mount. It occurs, for example, if the directory was deleted when its user
            // logged out.
            LOG.warn(
                    "{}: commands such as `dbfs mount --reload` will not find this daemon: {}",
                    plan.mountPoint(),
                    e.toString());
        }
        return mount;
    }

    /** Registers the metrics of the process, and returns those of the mount. */
    private Metrics describe() {
        ProcessMetrics.describe(metrics);
        Metrics own = metrics.with("role", Role.MOUNT.text());
        keeper.describe(own);
        return own;
    }

    private DbfsFileSystem connectWithStatistics(TransportSecurity security, Metrics own) throws IOException {
        DbfsFileSystem fileSystem = connect(security, own);
        awaitStatistics(fileSystem, plan);
        return fileSystem;
    }

    private DbfsFileSystem connect(TransportSecurity security, Metrics own) throws IOException {
        if (plan.snapshot().isPresent()
                && keeper.store().newest(RecordKind.SESSION).isEmpty()) {
            // A waiting mount retries a failed connection, so a missing snapshot must fail here.
            probe(plan);
        }
        Channels channels = new Channels(security);
        DbfsFileSystem fileSystem = connect(plan, security, channels, keeper.store(), keeper.restarts());
        channels.describe(own);
        fileSystem.describe(own);
        return fileSystem;
    }

    /** Connects and disconnects, and fails as {@link #start} would if the system is unreachable, refuses this host or lacks the snapshot. */
    public static void probe(MountPlan plan) throws IOException {
        TransportSecurity security = security(plan).identified();
        try (DbfsFileSystem fileSystem =
                connect(plan, security, new Channels(security), KeptStore.NONE, Optional.empty())) {
            var _ = forKernel(fileSystem, plan);
        }
    }

    private void keepCertificate(SupernodeAddresses supernodes, TransportSecurity security) throws IOException {
        if (plan.security().isPresent()) {
            SecurityDirectory host = new SecurityDirectory(plan.security().get());
            lifetime.add("certificate", CertificateRenewer.start(host, Role.MOUNT, supernodes, security.system()));
        }
    }

    private Mount mount(DbfsFileSystem fileSystem, Metrics own) {
        return Mounts.mount(
                forKernel(fileSystem, plan),
                plan.mountPoint(),
                fileSystem.tree().readOnly() ? plan.options().asReadOnly() : plan.options(),
                operations(own),
                keeper.store());
    }

    static FileSystem forKernel(DbfsFileSystem fileSystem, MountPlan plan) {
        ExportedTree tree = fileSystem.tree();
        FileSystem files = plan.snapshot()
                .map(fileSystem::snapshot)
                .orElseGet(() -> fileSystem.forKernel(plan.snapshotDirectory()));
        return tree.squash() == ExportedTree.Squash.NONE ? files : new SquashedFileSystem(files, tree);
    }

    private static CallTimes operations(Metrics metrics) {
        CallTimes operations = new CallTimes(System::nanoTime);
        operations.describe(metrics, "dbfs_mount_operation", "filesystem operations on the mount", "operation");
        return operations;
    }

    /** Programs check the free space before they write. A system without nodes can be mounted too, after the timeout. */
    private static void awaitStatistics(DbfsFileSystem fileSystem, MountPlan plan) throws IOException {
        try {
            if (!fileSystem.awaitStatistics(STATISTICS_TIMEOUT)) {
                LOG.warn(
                        "{}: not all nodes have reported to the supernode within {}; df shows less than the actual"
                                + " capacity",
                        plan.mountPoint(),
                        Quantities.text(STATISTICS_TIMEOUT));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while mounting", e);
        }
    }

    /** Returns the transport security that a plan configures. */
    public static TransportSecurity security(MountPlan plan) throws IOException {
        return SecurityDirectory.open(plan.security(), Role.MOUNT);
    }

    private static DbfsFileSystem connect(
            MountPlan plan, TransportSecurity security, Channels channels, KeptStore store, Optional<Restarts> restarts)
            throws IOException {
        try {
            renewIfInvalid(plan, security);
            return DbfsFileSystem.connect(plan.config(), channels, store, restarts);
        } catch (IOException e) {
            channels.close();
            throw e;
        } catch (FsException e) {
            if (e.errno() != Errno.ETIMEDOUT) {
                throw e;
            }
            List<String> supernodes = plan.config().supernodes();
            throw CommandFailure.unavailable(plan.security()
                    .flatMap(host -> CertificateDiagnosis.explain(new SecurityDirectory(host), Role.MOUNT, supernodes))
                    .orElseGet(() -> SupernodeProbe.explain(supernodes, security, String.valueOf(e.getMessage()))));
        }
    }

    private static void renewIfInvalid(MountPlan plan, TransportSecurity security) throws IOException {
        if (plan.security().isPresent()) {
            SecurityDirectory host = new SecurityDirectory(plan.security().get());
            new CertificateRenewal(host, Role.MOUNT, plan.config()::supernodes, security.system(), RENEWAL_TIMEOUT)
                    .ensureValid();
        }
    }

    /** Shuts the process down after an external umount(8). */
    private static void shutDownOnUnmount(Mount mount, Path mountPoint, ShutdownSequence lifetime) {
        DaemonThreads.start("watch " + mountPoint, () -> {
            mount.awaitUnmounted();
            lifetime.requestShutdown();
        });
    }
}
