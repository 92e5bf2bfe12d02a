package io.dbfs.cli.start;

import io.dbfs.backup.save.LocalSchedule;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.log.Logs;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.common.config.Ports;
import io.dbfs.common.config.SettingType;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.daemon.KeeperLink;
import io.dbfs.daemon.MountPlan;
import io.dbfs.daemon.MountService;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.ShutdownSequence;
import io.dbfs.daemon.process.SystemdNotifier;
import io.dbfs.host.Background;
import io.dbfs.host.Launcher;
import io.dbfs.rpc.HostPort;
import io.dbfs.s3.S3Config;
import io.dbfs.server.DefaultData;
import io.dbfs.server.LocalSystem;
import io.dbfs.server.S3Settings;
import io.dbfs.server.encryption.LocalStorage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs up DIR}. */
@Command(
        name = "up",
        description = {
            "Starts a complete system on this host and mounts it.",
            "One process runs a supernode (the metadata service) and a cluster of three storage nodes,"
                    + " with two replicas of all data. The data directory is reused by the next `dbfs up`."
        },
        footer = {"dbfs up /mnt/dbfs --daemon", "dbfs up /mnt/dbfs --data /srv/dbfs", "dbfs up /mnt/dbfs --s3"})
final class UpCommand extends BaseCommand {
    private static final String LOG = "log/dbfs.log";
    private static final String ERRORS = "log/start.err";
    /** Placeholder for the supernode's address while the rest of a plan is checked. */
    private static final String NOT_YET_KNOWN = "127.0.0.1:1";

    @Parameters(paramLabel = "DIR", description = "The mount point, which must be an empty directory.")
    private Path directory;

    private final InstantSource clock = InstantSource.system();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = {
                "The data directory. Default: `$DBFS_DATA` if it is set, otherwise",
                "~/.local/share/dbfs (/var/lib/dbfs-up for root)."
            })
    private @Nullable Path dataOption;

    @Option(
            names = "--console",
            paramLabel = "HOST:PORT",
            description =
                    "The address of the web console, or `off`. Default: 127.0.0.1:7443, or a free port if that one is in use.")
    private String consoleOption = "auto";

    @Option(
            names = "--encrypt",
            description =
                    "Encrypt the data directory, and print its recovery key once. Later starts unlock it without this option.")
    private boolean encrypt;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description =
                    "The file with the key of an encrypted data directory, which is created if necessary. Default: the file that was used last, or a new one in ~/.config/dbfs/keys (/etc/dbfs/keys for root).")
    private @Nullable Path keyFile;

    @Mixin
    private MountFlags flags;

    @Mixin
    private S3Flags s3Flags;

    @Override
    protected void run() throws IOException {
        flags.requireConsistent();
        Path data = dataOption == null
                ? DefaultData.directory()
                : dataOption.toAbsolutePath().normalize();
        SettingType<String> type = SettingType.addressOrSwitch(Ports.CONSOLE);
        String console = type.parse(consoleOption)
                .orElseThrow(() ->
                        CommandFailure.usage("--console: " + consoleOption + " (expected: " + type.expected() + ")"));
        Optional<S3Config> s3 = s3Flags.config();
        PrintWriter out = out();
        try {
            if (flags.daemon()) {
                MountService.prepare(plan(NOT_YET_KNOWN), out);
                var _ = Background.start(MountFlags.foregroundArguments(spec()), data.resolve(ERRORS), out);
            } else {
                serve(data, console, s3, out);
            }

        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void serve(Path data, String console, Optional<S3Config> s3, PrintWriter out)
            throws IOException, InterruptedException {
        SystemdNotifier.starting();
        Instant began = processStart();
        MountPlan checked = plan(NOT_YET_KNOWN);
        KeeperLink keeper = KeeperLink.connect();
        if (!keeper.inherits()) {
            MountService.prepare(checked, out);
        }
        Path log = data.resolve(LOG);
        PrivateDirectory.prepareFor(log);
        Logs.toFile(log, verbose(), checked.logs());
        // The previous daemon locks the data directory until it has exited.
        OptionalInt inherited = keeper.inherits() ? OptionalInt.of(keeper.inherit(checked)) : OptionalInt.empty();
        try (ShutdownSequence lifetime = ShutdownSequence.begin()) {
            LocalStorage storage = lifetime.add("data directory", LocalStorage.open(data, encrypt, keyFile, out));
            LocalSystem system = lifetime.add("servers", LocalSystem.start(storage.contents()));
            MountPlan plan = plan(system.supernode());
            Run run = Run.ofThisProcess(
                    Run.UP, plan.mountPoint(), List.of(system.supernode()), data.toString(), log.toString());
            Metrics metrics = new Metrics();
            system.describe(metrics);
            MountService service = new MountService(plan, run, lifetime, metrics, keeper);
            if (inherited.isPresent()) {
                var _ = service.takeOverWithServers(inherited.getAsInt(), system.mountSecurity());
            } else {
                var _ = service.start(system.mountSecurity());
            }
            system.awaitCertificates();
            lifetime.add("encryption reports", system.report(storage));
            lifetime.add("content backups", new LocalSchedule(system.supernode(), system.mountSecurity()));
            Optional<String> url = system.startConsole(console);
            Optional<String> s3Url = Optional.empty();
            if (s3.isPresent()) {
                LocalSystem.Endpoint endpoint = system.startS3(s3.get(), metrics);
                lifetime.add("S3 endpoint", endpoint.handle());
                s3Url = Optional.of(endpoint.url());
            }
            report(system, run, url, s3Url, Duration.between(began, clock.instant()), out);
            SystemdNotifier.ready("serving " + plan.mountPoint());
            keeper.serving();
            Background.released();
            lifetime.awaitEnd();
            SystemdNotifier.stopping();
        }
    }

    private MountPlan plan(String supernode) {
        return MountPlan.of(Optional.empty(), Optional.of(List.of(supernode)), Optional.of(directory), flags.options());
    }

    private static void report(
            LocalSystem system,
            Run run,
            Optional<String> console,
            Optional<String> s3,
            Duration took,
            PrintWriter out) {
        out.println("dbfs is up: " + run.mountPoint());
        out.println("  cluster    " + system.cluster() + ", " + system.nodes() + " nodes, two replicas of all data");
        out.println("  supernode  " + system.supernode());
        console.ifPresent(
                url -> out.println("  console    " + url + ", log in with: " + Launcher.command() + " console"));
        s3.ifPresent(url -> out.println(
                "  s3         " + url + ", create a key with: " + Launcher.command() + " user s3-key NAME"));
        out.println("  data       " + run.data());
        out.println("  log        " + run.log());
        out.println("  process    " + run.pid()
                + String.format(Locale.ROOT, ", ready after %.1f s", took.toMillis() / 1000.0));
        out.println("  stop with  " + Launcher.command() + " down " + run.mountPoint()
                + (Background.isBackground() ? "" : "   or Ctrl-C"));
        out.flush();
    }

    /** Start-up time includes that of the JVM. */
    private Instant processStart() {
        return ProcessHandle.current().info().startInstant().orElseGet(clock::instant);
    }

    /** The options of {@code dbfs up} for its S3 endpoint. */
    private static final class S3Flags {
        @Option(names = "--s3", description = "Also serve the files to S3 clients, at https://127.0.0.1:7900.")
        private boolean enabled;

        @Option(names = "--s3-address", paramLabel = "HOST:PORT", description = "Serve S3 at this address.")
        private @Nullable String address;

        @Option(names = "--s3-plain", description = "Serve S3 over HTTP instead of HTTPS.")
        private boolean plain;

        /** Returns the endpoint, if any of the options asks for one. */
        Optional<S3Config> config() {
            if (!enabled && address == null && !plain) {
                return Optional.empty();
            }
            SettingType<String> type = SettingType.listenAddress(Ports.S3);
            String text = Objects.requireNonNullElse(address, "127.0.0.1");
            String parsed = type.parse(text)
                    .orElseThrow(() ->
                            CommandFailure.usage("--s3-address: " + text + " (expected: " + type.expected() + ")"));
            return Optional.of(S3Settings.local(HostPort.parse(parsed), !plain));
        }
    }
}
