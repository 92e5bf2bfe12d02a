package io.dbfs.daemon;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.export.SquashedFileSystem;
import io.dbfs.client.membership.CertificateDiagnosis;
import io.dbfs.client.membership.CertificateKeeper;
import io.dbfs.client.membership.CertificateRenewal;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.daemon.process.ProcessMetrics;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.daemon.process.RunRecord;
import io.dbfs.daemon.process.ShutdownSequence;
import io.dbfs.fuse.Mount;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.fuse.mount.Mounts;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.metrics.MetricsEndpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A mount served by this process: checks the directory, mounts, and registers the daemon for other commands. */
public final class MountService {
    private static final Logger LOG = LoggerFactory.getLogger(MountService.class);
    /** Nodes report every second, and to a new supernode immediately. */
    private static final Duration STATISTICS_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(20);

    private MountService() {}

    /** Checks the mount point before anything is started; prints a message if a dead mount was removed. */
    public static void prepare(MountPlan plan, PrintWriter out) {
        if (MountPoints.clearDeadMount(plan.mountPoint())) {
            out.println(plan.mountPoint() + ": removed a stale mount left by a killed daemon");
        }
        MountPoints.prepare(plan.mountPoint(), plan.options());
    }

    /**
     * Connects and mounts. The shutdown sequence ends the mount first, so that programs can no longer write, and then the
     * filesystem, which writes back.
     *
     * @param metrics of this process
     * @return where the mount finds the supernode
     */
    public static SupernodeAddresses start(MountPlan plan, Run run, ShutdownSequence lifetime, Metrics metrics)
            throws IOException {
        return start(plan, security(plan), run, lifetime, metrics);
    }

    /** As {@link #start(MountPlan, Run, ShutdownSequence, Metrics)}, with the given protection instead of the plan's. */
    public static SupernodeAddresses start(
            MountPlan plan, TransportSecurity protection, Run run, ShutdownSequence lifetime, Metrics metrics)
            throws IOException {
        lifetime.add("metrics", MetricsEndpoint.start(plan.metrics(), protection, metrics));
        ProcessMetrics.describe(metrics);
        Metrics own = metrics.with("role", Role.MOUNT.text());
        TransportSecurity security = protection.identified();
        DbfsFileSystem fileSystem = lifetime.add("write-back", connect(plan, security, own));
        keepCertificate(plan, fileSystem.supernodes(), security, lifetime);
        awaitStatistics(fileSystem, plan);
        Mount mount = lifetime.add("mount " + plan.mountPoint(), mount(fileSystem, plan, own));
        lifetime.add("idle memory", IdleMemory.start(fileSystem::trimBuffers));
        lifetime.add("run record", RunRecord.write(RunDirectory.ofThisUser(), run, fileSystem.supernodes()));
        watch(mount, plan.mountPoint(), lifetime);
        return fileSystem.supernodes();
    }

    /** Mounts at once, and connects as soon as the servers allow it. */
    public static WaitingMount startWaiting(MountPlan plan, Run run, ShutdownSequence lifetime, Metrics metrics)
            throws IOException {
        TransportSecurity protection = security(plan);
        lifetime.add("metrics", MetricsEndpoint.start(plan.metrics(), protection, metrics));
        ProcessMetrics.describe(metrics);
        Metrics own = metrics.with("role", Role.MOUNT.text());
        TransportSecurity security = protection.identified();
        SupernodeAddresses supernodes = new SupernodeAddresses(plan.config().supernodes());
        // Started before the connection, which may need a renewed certificate.
        keepCertificate(plan, supernodes, security, lifetime);
        WaitingMount mount =
                lifetime.add("mount " + plan.mountPoint(), new WaitingMount(plan, operations(own), lifetime::askToEnd));
        mount.onConnected(current -> current.listen(supernodes::learn));
        mount.start(() -> {
            DbfsFileSystem fileSystem = connect(plan, security, own);
            awaitStatistics(fileSystem, plan);
            return fileSystem;
        });
        lifetime.add("idle memory", IdleMemory.start(mount::trimBuffers));
        lifetime.add("run record", RunRecord.write(RunDirectory.ofThisUser(), run, supernodes));
        return mount;
    }

    /** Connects and disconnects, and fails as {@link #start} would if the system is unreachable or refuses this host. */
    public static void probe(MountPlan plan) throws IOException {
        connect(plan, security(plan).identified(), new Metrics()).close();
    }

    private static void keepCertificate(
            MountPlan plan, SupernodeAddresses supernodes, TransportSecurity security, ShutdownSequence lifetime)
            throws IOException {
        if (plan.security().isPresent()) {
            SecurityDirectory host = new SecurityDirectory(plan.security().get());
            lifetime.add("certificate", CertificateKeeper.start(host, Role.MOUNT, supernodes, security.system()));
        }
    }

    private static Mount mount(DbfsFileSystem fileSystem, MountPlan plan, Metrics metrics) {
        return Mounts.mount(
                forKernel(fileSystem, plan),
                plan.mountPoint(),
                fileSystem.tree().readOnly() ? plan.options().asReadOnly() : plan.options(),
                operations(metrics));
    }

    static FileSystem forKernel(DbfsFileSystem fileSystem, MountPlan plan) {
        ExportedTree tree = fileSystem.tree();
        FileSystem files = fileSystem.forKernel(plan.snapshotDirectory());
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
                        STATISTICS_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while mounting", e);
        }
    }

    private static TransportSecurity security(MountPlan plan) throws IOException {
        return SecurityDirectory.open(plan.security(), Role.MOUNT);
    }

    private static DbfsFileSystem connect(MountPlan plan, TransportSecurity security, Metrics metrics)
            throws IOException {
        try {
            renewIfInvalid(plan, security);
            Channels channels = new Channels(security);
            DbfsFileSystem fileSystem = DbfsFileSystem.connect(plan.config(), channels);
            channels.describe(metrics);
            fileSystem.describe(metrics);
            return fileSystem;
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

    /** Ends the process after an external umount(8). */
    private static void watch(Mount mount, Path mountPoint, ShutdownSequence lifetime) {
        DaemonThreads.start("watch " + mountPoint, () -> {
            mount.awaitUnmounted();
            lifetime.askToEnd();
        });
    }
}
