package io.dbfs.cli.start;

import io.dbfs.admin.connection.Addresses;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.log.Logs;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.daemon.KeeperLink;
import io.dbfs.daemon.MountPlan;
import io.dbfs.daemon.MountService;
import io.dbfs.daemon.WaitingMount;
import io.dbfs.daemon.keeper.Keeper;
import io.dbfs.daemon.keeper.ReloadRequest;
import io.dbfs.daemon.process.ClientFile;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.ShutdownSequence;
import io.dbfs.daemon.process.SystemdNotifier;
import io.dbfs.daemon.process.User;
import io.dbfs.fuse.Adapter;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.host.Background;
import io.dbfs.host.HostSettings;
import io.dbfs.setup.HostMounts;
import io.dbfs.setup.PersistentMountSetup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs mount}. */
@Command(
        name = "mount",
        description = {
            "Mounts the filesystem of a running system.",
            "Without --daemon or --persistent, the command stays in the foreground until the filesystem is unmounted."
        },
        footer = {
            "dbfs mount /mnt/dbfs --daemon",
            "dbfs mount /mnt/dbfs --persistent",
            "dbfs mount --reload /mnt/dbfs",
            "dbfs mount /mnt/backup --daemon -o snapshot=nightly",
            "dbfs mount host1:7400,host2:7400,host3:7400 /mnt/dbfs -o ro,read_ahead=96MiB"
        },
        customSynopsis = {
            "dbfs mount [SUPERNODES] DIR [--daemon] [--wait] [-o OPTION[,...]]",
            "       dbfs mount [SUPERNODES] DIR --persistent [-o OPTION[,...]]",
            "       dbfs mount -c FILE [--daemon] [--wait] [-o OPTION[,...]]",
            "       dbfs mount --reload DIR | -c FILE"
        })
final class MountCommand extends BaseCommand {
    /** With --wait, the mount is reported as waiting if it has not connected after this time. */
    private static final Duration CONNECT_GRACE = Duration.ofSeconds(3);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "SUPERNODES",
            description = "Comma-separated supernode addresses (HOST:PORT). Not required on a host that has joined a"
                    + " system.")
    private @Nullable String supernodes;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIR",
            description = "The mount point, which must be an empty directory.")
    private @Nullable Path directory;

    @Option(
            names = "-c",
            paramLabel = "FILE",
            description = "A configuration file with `role: mount`. Arguments and -o override its values.")
    private @Nullable Path file;

    @Option(
            names = "--persistent",
            description =
                    "Mount now and at every boot: add the mount to /etc/fstab, and start it as with --wait. Requires root.")
    private boolean persistent;

    @Option(
            names = "--wait",
            description =
                    "Mount even if the servers are unreachable, and wait for them. The daemon is restarted if it dies, and the"
                            + " directory stays locked while it is unmounted. Mounts at boot use this option.")
    private boolean waits;

    @Option(
            names = "--reload",
            description =
                    "Hand a mount to a new daemon of this installation, which reads its configuration again. Programs keep"
                            + " their open files and locks. If the new daemon cannot start, the old one continues.")
    private boolean reload;

    @Option(
            names = "--host-keeper",
            paramLabel = "SOCKET",
            description =
                    "Let the `dbfs host-keeper` on this socket hold the mount, so that the mount survives this container. If it already"
                            + " holds the mount, take that over. SIGTERM then flushes, but does not unmount.")
    private @Nullable Path hostKeeper;

    @Mixin
    private MountFlags flags;

    @Override
    protected void run() throws IOException {
        PrintWriter out = out();
        flags.requireConsistent();
        if (hostKeeper != null && (persistent || reload || flags.refusesKeeper())) {
            throw CommandFailure.usage(
                    "mount --host-keeper: cannot be combined with --persistent, --reload or --no-keeper (see: dbfs mount --help)");
        }
        if (persistent && !reload) {
            setUp(out);
            return;
        }
        if (reload) {
            reload(out);
            return;
        }
        KeeperLink keeper = KeeperLink.connect();
        try {
            start(plan(), keeper, out);
        } catch (RuntimeException e) {
            keeper.failed(e);
            throw e;
        }
    }

    private void reload(PrintWriter out) throws IOException {
        if (directory != null
                || (file == null) == (supernodes == null)
                || persistent
                || !flags.options().isEmpty()) {
            throw CommandFailure.usage(
                    "mount --reload: specify either DIR or -c FILE, and no mount options (see: dbfs mount --help)");
        }
        Path mountPoint = file != null
                ? MountPlan.mountPointOf(file)
                : MountPoints.locate(Path.of(Objects.requireNonNull(supernodes)));
        out.println(mountPoint + ": reloaded, and now served by process " + ReloadRequest.send(mountPoint));
    }

    private void start(MountPlan plan, KeeperLink keeper, PrintWriter out) {
        if (hostKeeper != null && plan.snapshot().isPresent()) {
            throw CommandFailure.usage(
                    "mount --host-keeper: cannot hold the mount of a snapshot; omit one of the two options");
        }
        if (hostKeeper != null && plan.options().adapter() == Adapter.JNR) {
            throw CommandFailure.usage(
                    "mount --host-keeper: a mount with fuse=jnr cannot be taken over; omit one of the two options");
        }
        try {
            if (flags.daemon()) {
                prepare(plan, out);
                var _ = Background.start(MountFlags.foregroundArguments(spec()), errors(plan), out);
            } else if (keeper.inherits() || !isNeedlessSuccessor(plan)) {
                serve(plan, keeper, out);
            }
        } catch (IOException e) {
            throw CommandFailure.failed(plan.mountPoint() + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void setUp(PrintWriter out) throws IOException {
        if (file != null || supernodes == null) {
            throw CommandFailure.usage("mount --persistent: specify DIR, and not -c FILE (see: dbfs mount --help)");
        }
        Path mountPoint = directory == null ? Path.of(supernodes) : directory;
        new PersistentMountSetup(mountPoint, out)
                .run(Optional.ofNullable(directory == null ? null : supernodes), flags.options(), (source, options) -> {
                    if (source.equals(HostMounts.ANY_SOURCE)
                            && HostSettings.current().supernodes().isEmpty()) {
                        throw missingArguments();
                    }
                    return HostMounts.plan(source, mountPoint, options);
                });
    }

    private MountPlan plan() {
        if (file != null) {
            return MountPlan.of(
                    Optional.of(file),
                    Optional.ofNullable(supernodes).map(text -> Addresses.parse("SUPERNODES", text)),
                    Optional.ofNullable(directory),
                    flags.options());
        }
        if (supernodes == null
                || (directory == null && HostSettings.current().supernodes().isEmpty())) {
            throw missingArguments();
        }
        // One argument is the directory.
        return directory == null
                ? HostMounts.plan(HostMounts.ANY_SOURCE, Path.of(supernodes), flags.options())
                : HostMounts.plan(supernodes, directory, flags.options());
    }

    private static CommandFailure missingArguments() {
        return CommandFailure.usage("mount: specify SUPERNODES and DIR, or -c FILE (see: dbfs mount --help)");
    }

    /** A waiting mount leaves a dead one in place until the last moment, because it covers the directory underneath. */
    private void prepare(MountPlan plan, PrintWriter out) {
        if (!waits) {
            MountService.prepare(plan, out);
        }
    }

    /** Whether the mount of the daemon that has died was unmounted or replaced in the meantime. */
    private static boolean isNeedlessSuccessor(MountPlan plan) {
        return System.getenv(Keeper.SUCCESSOR_VARIABLE) != null
                && !(MountPoints.typeAt(plan.mountPoint()).isPresent()
                        && MountPoints.probe(plan.mountPoint()) == MountPoints.State.DEAD);
    }

    private void serve(MountPlan plan, KeeperLink keeper, PrintWriter out) throws IOException, InterruptedException {
        SystemdNotifier.starting();
        boolean background = Background.isBackground();
        Path log = background ? log(plan) : Path.of("");
        if (background) {
            Logs.toFile(log, verbose(), plan.logs());
        } else if (keeper.inherits()) {
            Logs.ofServer(verbose(), plan.logs());
        }
        if (!keeper.inherits()) {
            prepare(plan, out);
        }
        Run run = Run.ofThisProcess(Run.MOUNT, plan.mountPoint(), plan.config().supernodes(), "", log.toString());
        try (ShutdownSequence lifetime = ShutdownSequence.begin()) {
            String status =
                    mount(plan, new MountService(plan, run, lifetime, new Metrics(), keeper), keeper.inherits());
            if (!background) {
                // Logging starts only now, because the command itself reports why a mount failed.
                Logs.ofServer(verbose(), plan.logs());
            }
            out.println(plan.mountPoint() + ": " + status);
            SystemdNotifier.ready(waits ? status : "serving " + plan.mountPoint());
            keeper.serving();
            Background.released();
            lifetime.awaitEnd();
            SystemdNotifier.stopping();
        }
    }

    /** Returns a line that describes the state of the mount. */
    private String mount(MountPlan plan, MountService service, boolean inherits)
            throws IOException, InterruptedException {
        TransportSecurity security = MountService.security(plan);
        if (!inherits && !waits) {
            keepClientFile(plan, service.start(security));
            return "mounted from " + String.join(",", plan.config().supernodes());
        }
        WaitingMount mount = inherits ? service.takeOver(security, waits) : service.startWaiting(security);
        mount.onConnected(supernode -> keepClientFile(plan, supernode));
        return mount.awaitStatus(CONNECT_GRACE);
    }

    private static void keepClientFile(MountPlan plan, SupernodeAddresses supernode) {
        Optional<Path> host = HostSettings.of(List.of(HostSettings.FILE)).security();
        if (User.isRoot() && host.isPresent() && host.equals(plan.security())) {
            ClientFile.keep(HostSettings.FILE, supernode);
        }
    }

    private static Path errors(MountPlan plan) {
        return User.logDirectory().resolve(fileName(plan) + ".err");
    }

    private static Path log(MountPlan plan) {
        return User.logDirectory().resolve(fileName(plan) + ".log");
    }

    private static String fileName(MountPlan plan) {
        return "mount" + plan.mountPoint().toString().replace('/', '-');
    }
}
