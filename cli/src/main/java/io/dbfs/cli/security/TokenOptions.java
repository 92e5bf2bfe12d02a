package io.dbfs.cli.security;

import io.dbfs.admin.security.RoleNames;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.Role;
import io.dbfs.proto.CreateTokenRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The properties of a new join token. */
final class TokenOptions {
    private static final int USES_MAX = 1_000_000;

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

    CreateTokenRequest request() {
        List<Role> given =
                roles.stream().map(role -> RoleNames.parse("--role", role)).toList();
        if (name != null) {
            ArgumentChecks.requireName("--name", name);
        }
        ArgumentChecks.requireRange("--uses", uses, 1, USES_MAX);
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
                .setLifetimeSeconds(ArgumentChecks.lifetime(lifetime, "12h").toSeconds())
                .build();
    }
}
