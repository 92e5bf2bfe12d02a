package io.dbfs.cli.host;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.JsonText;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.Launcher;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemOptions;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.text.Quoting;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.proto.CreateTokenReply;
import io.dbfs.proto.CreateTokenRequest;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code dbfs token create}. */
@Command(
        name = "create",
        description = {"Creates a join token and prints the command that uses it.", "The token is shown only once."},
        footer = {"dbfs token create --role node,mount", "dbfs token create --role mount --uses 20 --lifetime 12h"})
final class TokenCreateCommand implements Runnable {
    private static final int USES_MAX = 1_000_000;
    private static final Duration LIFETIME_MAX = Duration.ofDays(365);

    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private SystemOptions system;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            split = ",",
            required = true,
            description = "The roles of the joining host: node (stores files and acts as a gateway), mount, supernode,"
                    + " gateway, client or admin.")
    private List<String> roles;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name of the joining host in the system (default: chosen by the host).")
    private @Nullable String name;

    @Option(
            names = "--export",
            paramLabel = "NAME",
            description = "Restrict the mounts of the host to this export (see `dbfs export create`). Requires --role"
                    + " mount.")
    private @Nullable String export;

    @Option(
            names = "--uses",
            paramLabel = "N",
            defaultValue = "1",
            description = "The number of hosts that can join with the token (default: ${DEFAULT-VALUE}).")
    private int uses;

    @Option(
            names = "--lifetime",
            paramLabel = "TIME",
            defaultValue = "1h",
            description = "How long the token is valid, at most 365d (default: ${DEFAULT-VALUE}).")
    private String lifetime;

    @Option(names = "--json", description = "Print the output as JSON.")
    private boolean json;

    @Override
    public void run() {
        Logs.ofTool(common);
        CreateTokenRequest request = request();
        try (SystemAccess access = SystemAccess.toAuthority(system)) {
            CreateTokenReply made = access.supernode(calls -> new TokenCalls(calls).create(request));
            print(made, spec.commandLine().getOut());
        }
    }

    private CreateTokenRequest request() {
        List<Role> given =
                roles.stream().map(role -> RoleNames.parse("--role", role)).toList();
        if (name != null && !PeerIdentity.isName(name)) {
            throw CommandFailure.usage("--name: " + name + " (expected: 1 to 63 letters, digits, '.', '_' and '-')");
        }
        if (uses < 1 || uses > USES_MAX) {
            throw CommandFailure.usage("--uses: " + uses + " (expected: 1 to " + USES_MAX + ")");
        }
        if (name != null && uses > 1) {
            throw CommandFailure.usage(
                    "--uses: " + uses + " (expected: 1, because only one host can be named " + name + ")");
        }
        if (export != null && !given.equals(List.of(Role.MOUNT))) {
            throw CommandFailure.usage("--role: " + String.join(",", roles)
                    + " (expected: only mount, because exports apply only to mounts)");
        }
        return CreateTokenRequest.newBuilder()
                .setExport(export == null ? "" : export)
                .addAllRoles(RoleNames.complete(given).stream().map(Role::text).toList())
                .setName(name == null ? "" : name)
                .setUses(uses)
                .setLifetimeSeconds(seconds())
                .build();
    }

    private long seconds() {
        return Quantities.duration(lifetime)
                .filter(time -> time.toSeconds() >= 1 && time.compareTo(LIFETIME_MAX) <= 0)
                .orElseThrow(
                        () -> CommandFailure.usage("--lifetime: " + lifetime + " (expected: 1s to 365d, such as 12h)"))
                .toSeconds();
    }

    private void print(CreateTokenReply made, PrintWriter out) {
        if (json) {
            out.println(JsonText.of(HostViews.Token.of(made.getToken(), made.getInfo())));
            return;
        }
        out.println("Token " + made.getInfo().getId() + " for "
                + String.join(", ", made.getInfo().getRolesList()) + ", valid until "
                + HostViews.time(made.getInfo().getExpires()) + ". On the host that joins:");
        out.println("  " + Launcher.command() + " join " + Quoting.name(made.getToken()));
    }
}
