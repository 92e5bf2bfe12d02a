package io.dbfs.cli.host;

import io.dbfs.cli.local.SupernodeSettings;
import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.Launcher;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.daemon.process.User;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Protection;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.host.HostName;
import io.dbfs.supernode.authority.NewSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code dbfs security enable}. */
@Command(
        name = "enable",
        description = {
            "Issues certificates to this host in a system that runs without TLS.",
            "First run it without a token on a supernode host, which creates the certificate authority"
                    + " (CA). Then run it with a token on every other host. It prints the services that you must"
                    + " restart, and it is safe to run it again.",
            "Services with and without certificates work together until you run `dbfs security require`."
        },
        footer = {"dbfs security enable", "dbfs security enable TOKEN"})
public final class SecurityEnableCommand implements Runnable {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** Of further hosts with a supernode process. */
    private static final List<Role> OTHER_ROLES = List.of(Role.SUPERNODE, Role.NODE, Role.GATEWAY, Role.MOUNT);

    private static final String KEY = SecurityDirectory.SETTING.key() + ": ";

    private final InstantSource clock = InstantSource.system();

    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOKEN",
            description = "A join token from `dbfs token create`. Use `-` to read it from standard input.")
    private @Nullable String token;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name of this host in the system (default: its host name).")
    private @Nullable String name;

    @Option(
            names = "--config",
            paramLabel = "DIR",
            defaultValue = "/etc/dbfs",
            description = "The directory for configuration files and certificates (default: ${DEFAULT-VALUE}).")
    private Path config;

    @Override
    public void run() {
        Logs.ofTool(common);
        if (!User.isRoot()) {
            throw CommandFailure.failed("only root can install certificates for services");
        }
        Path directory = config.toAbsolutePath().normalize();
        SecurityDirectory certificates = new SecurityDirectory(directory.resolve("security"));
        PrintWriter out = spec.commandLine().getOut();
        HostFiles files = new HostFiles(out);
        try {
            files.directory(directory);
            files.directory(certificates.path());
            List<ServiceFile> services = ServiceFile.find(directory);
            List<String> supernodes;
            if (token != null) {
                JoinToken joining = Enrollment.read(token);
                Enrollment.enrollMissing(joining, certificates, host(), out);
                supernodes = joining.servers();
            } else {
                supernodes = begin(services, certificates, out);
            }
            Path client = directory.resolve("client.yaml");
            if (Files.exists(client)) {
                secure(client, certificates, out);
            } else {
                files.write(client, HostPlan.clientText(supernodes, certificates));
            }
            for (ServiceFile service : services) {
                secure(service.path(), certificates, out);
                if (service.unit().isPresent()) {
                    service.giveCertificates(certificates);
                }
            }
            services.forEach(service -> out.println("restart  " + restart(service)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String host() {
        return name == null ? HostName.current() : name;
    }

    private static String restart(ServiceFile service) {
        return service.unit()
                .map(unit -> "with: systemctl restart " + unit.name())
                .orElse("the process of " + service.path());
    }

    /** Begins the authority, unless that was done; returns the addresses of all supernode processes. */
    private List<String> begin(List<ServiceFile> services, SecurityDirectory certificates, PrintWriter out)
            throws IOException {
        ServiceFile supernode = services.stream()
                .filter(service -> service.isOf(Role.SUPERNODE))
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage("no supernode process is configured in " + config
                        + " (expected: a TOKEN from dbfs token create --role node,mount)"));
        String self = SupernodeSettings.read(supernode.path()).self().apiAddress();
        if (Arrays.stream(Role.values()).anyMatch(certificates::has)) {
            out.println("kept     " + certificates.path());
            return List.of(self);
        }
        List<String> supernodes;
        try (SystemAccess access = new SystemAccess(List.of(self), TIMEOUT, TransportSecurity.off())) {
            GetStatusReply status = access.ledStatus();
            requireReady(status);
            supernodes = status.getSupernodesList().stream()
                    .map(SupernodeStatus::getAddress)
                    .toList();
        }
        List<NewSystem.Host> hosts = new ArrayList<>();
        hosts.add(new NewSystem.Host(certificates, host(), InitCommand.ROLES));
        Set<String> others = supernodes.stream()
                .map(address -> HostPort.parse(address).host())
                .collect(Collectors.toCollection(TreeSet::new));
        others.remove(HostPort.parse(self).host());
        for (String other : others) {
            Path copied = certificates.path().resolve("for").resolve(other);
            hosts.add(new NewSystem.Host(new SecurityDirectory(copied), other.replace(':', '-'), OTHER_ROLES));
        }
        NewSystem.found(hosts, clock.instant(), true);
        out.println("written  " + certificates.path() + ": a certificate authority, and this host's certificates");
        for (NewSystem.Host other : hosts.subList(1, hosts.size())) {
            out.println("move     " + other.certificates().path() + " to " + other.name() + " as " + certificates.path()
                    + " (scp -r), and run there: " + Launcher.command() + " security enable");
        }
        return supernodes;
    }

    private static void requireReady(GetStatusReply status) {
        if (status.getProtection() != Protection.PROTECTION_OFF) {
            throw CommandFailure.failed(
                    "this system already has a certificate authority (expected: a TOKEN from dbfs token create)");
        }
        if (status.getFeatureLevel() < FeatureLevel.LOCAL_DECISIONS) {
            throw CommandFailure.failed(
                    "the upgrade to this release is not finalized (expected: dbfs upgrade finalize first)");
        }
    }

    /** Adds the key to a configuration file that does not have it. */
    private static void secure(Path file, SecurityDirectory certificates, PrintWriter out) throws IOException {
        String text = Files.readString(file);
        if (text.lines().anyMatch(line -> line.startsWith(KEY.strip()))) {
            out.println("kept     " + file);
            return;
        }
        String separator = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
        Files.writeString(file, separator + KEY + certificates.path() + "\n", StandardOpenOption.APPEND);
        out.println("changed  " + file);
    }
}
