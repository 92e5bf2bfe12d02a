package io.dbfs.cli.security;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.security.ServerProtection;
import io.dbfs.admin.status.StatusJson;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.CommandFailure;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.setup.SecurityMigration;
import io.dbfs.support.host.HostName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs security}. */
@Command(
        name = "security",
        description = "Migrates a system without certificates to TLS while it is running.",
        footer = "dbfs security status",
        synopsisSubcommandLabel = "COMMAND")
final class SecurityCommand extends BaseCommand {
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
    void enable(
            @Parameters(
                            index = "0",
                            arity = "0..1",
                            paramLabel = "TOKEN",
                            description =
                                    "A join token from `dbfs token create`. Use `-` to read it from standard input.")
                    @Nullable
                    String token,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            description = "The name of this host in the system (default: its host name).")
                    @Nullable
                    String name,
            @Option(
                            names = "--config",
                            paramLabel = "DIR",
                            defaultValue = "/etc/dbfs",
                            description =
                                    "The directory for configuration files and certificates (default: ${DEFAULT-VALUE}).")
                    Path config)
            throws IOException {
        new SecurityMigration(config, name == null ? HostName.current() : name, out()).enable(token);
    }

    @Command(
            name = "status",
            description = {
                "Shows the progress of the migration to TLS.",
                "Shows whether certificates are required, which servers have no certificate, and which hosts"
                        + " connect without one."
            },
            footer = "dbfs security status")
    void status(@Mixin ClusterOptions system, @Mixin Output.Document output) {
        GetStatusReply status = system.admin().statusFromLeader();
        View view = new View(
                StatusJson.protection(status.getProtection()), system.admin().protection(status));
        AlignedTable table = new AlignedTable("SERVER", "PROTECTION");
        view.servers().forEach(server -> table.row(server.address(), server.text()));
        output.print(view, "Certificates: " + view.certificates() + "\n" + table);
    }

    /** The JSON. */
    private record View(@Nullable String certificates, List<ServerProtection> servers) {}

    @Command(
            name = "require",
            description = {
                "Requires a certificate for all connections.",
                "Processes without a certificate are rejected within about a minute.",
                "Fails if a server has no certificate or a client is still connected without one."
            },
            footer = "dbfs security require")
    void require(
            @Mixin SystemOptions system,
            @Option(
                            names = {"-f", "--force"},
                            description = "Require certificates even if this disconnects running processes.")
                    boolean force) {
        AdminClient admin = system.admin();
        String cutOff = force
                ? ""
                : admin.protection(admin.statusFromLeader()).stream()
                        .filter(server -> !server.isReady())
                        .map(server -> server.address() + " " + server.text())
                        .collect(Collectors.joining("; "));
        if (!cutOff.isEmpty()) {
            throw CommandFailure.failed(cutOff + " (use --force to disconnect them)");
        }
        admin.certificates().allowPlain(false);
        out().println("certificates are required; processes without one will be rejected within a minute");
    }

    @Command(
            name = "allow-plain",
            description = {
                "Accepts connections without certificates again.",
                "Reverses `dbfs security require` within about a minute. Anyone who can reach the ports of"
                        + " the system can then read and delete all files."
            },
            footer = "dbfs security allow-plain")
    void allowPlain(@Mixin SystemOptions system) {
        system.admin().certificates().allowPlain(true);
        out().println("processes without certificates will be accepted within a minute");
    }
}
