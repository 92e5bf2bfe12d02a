package io.dbfs.setup;

import io.dbfs.admin.AdminClient;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.SharedDirectory;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.common.text.UserText;
import io.dbfs.daemon.process.User;
import io.dbfs.host.Launcher;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Protection;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.rpc.HostPort;
import io.dbfs.server.SupernodeSettings;
import io.dbfs.setup.Enrollment.SupernodeOffer;
import io.dbfs.supernode.authority.NewSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Issues certificates to a host of a system that runs without TLS. It can be repeated. */
public final class SecurityMigration {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The roles of further hosts with a supernode process. */
    private static final List<Role> OTHER_ROLES = List.of(Role.SUPERNODE, Role.NODE, Role.GATEWAY, Role.MOUNT);

    private static final String KEY = SecurityDirectory.SETTING.key() + ": ";

    private final InstantSource clock = InstantSource.system();

    private final Path config;
    private final String host;
    private final PrintWriter out;

    /** @param out receives a line for each step */
    public SecurityMigration(Path config, String host, PrintWriter out) {
        this.config = config;
        this.host = host;
        this.out = out;
    }

    /** Joins with the token or, if it is null, creates the certificate authority. */
    public void enable(@Nullable String token) throws IOException {
        if (!User.isRoot()) {
            throw CommandFailure.failed("only root can install certificates for services");
        }
        Path directory = config.toAbsolutePath().normalize();
        SecurityDirectory certificates = new SecurityDirectory(directory.resolve("security"));
        HostFiles files = new HostFiles(out);
        SharedDirectory.create(directory);
        SharedDirectory.create(certificates.path());
        List<ServiceFile> services = ServiceFile.find(directory);
        List<String> supernodes;
        if (token != null) {
            JoinToken joining = Enrollment.read(token);
            Enrollment.enrollMissing(joining, certificates, host, SupernodeOffer.DECLINE, Optional.empty(), out);
            supernodes = joining.servers();
        } else {
            supernodes = begin(services, certificates);
        }
        Path client = directory.resolve("client.yaml");
        if (Files.exists(client)) {
            secure(client, certificates);
        } else {
            files.write(client, HostPlan.clientText(supernodes, certificates));
        }
        for (ServiceFile service : services) {
            secure(service.path(), certificates);
            if (service.unit().isPresent()) {
                service.giveCertificates(certificates);
            }
        }
        services.forEach(service -> out.println("restart  " + restart(service)));
    }

    private static String restart(ServiceFile service) {
        return service.unit()
                .map(unit -> "with: systemctl restart " + unit.name())
                .orElse("the process of " + service.path());
    }

    /** Creates the CA unless it exists; returns the addresses of all supernode processes. */
    private List<String> begin(List<ServiceFile> services, SecurityDirectory certificates) throws IOException {
        ServiceFile supernode = services.stream()
                .filter(service -> service.isOf(Role.SUPERNODE))
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage("no supernode process is configured in " + config
                        + " (expected: a TOKEN from dbfs token create --role node,mount)"));
        String self = SupernodeSettings.read(supernode.path()).self().apiAddress();
        if (Arrays.stream(Role.values()).anyMatch(certificates::has) && !NewSystem.wasInterrupted(certificates)) {
            out.println("kept     " + certificates.path());
            return List.of(self);
        }
        List<String> supernodes;
        try (AdminClient admin = new AdminClient(List.of(self), TIMEOUT, TransportSecurity.off())) {
            GetStatusReply status = admin.statusFromLeader();
            requireReady(status);
            supernodes = status.getSupernodesList().stream()
                    .map(SupernodeStatus::getAddress)
                    .toList();
        }
        List<NewSystem.Host> hosts = new ArrayList<>();
        hosts.add(new NewSystem.Host(certificates, host, HostSetup.FOUNDER_ROLES));
        Set<String> others = supernodes.stream()
                .map(address -> HostPort.parse(address).host())
                .collect(Collectors.toCollection(TreeSet::new));
        others.remove(HostPort.parse(self).host());
        for (String other : others) {
            Path copied = certificates.path().resolve("for").resolve(other);
            hosts.add(new NewSystem.Host(new SecurityDirectory(copied), other.replace(':', '-'), OTHER_ROLES));
        }
        NewSystem.foundAllowingPlain(hosts, clock.instant());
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
    private void secure(Path file, SecurityDirectory certificates) throws IOException {
        String text = UserText.read(file);
        if (text.lines().anyMatch(line -> line.startsWith(KEY.strip()))) {
            out.println("kept     " + file);
            return;
        }
        String separator = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
        Files.writeString(
                file,
                separator + KEY + certificates.path() + "\n",
                UserText.charsetOf(Files.readAllBytes(file)),
                StandardOpenOption.APPEND);
        DurableFiles.sync(file);
        out.println("changed  " + file);
    }
}
