package io.dbfs.cli.host;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemOptions;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.daemon.process.CommandFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code dbfs cert revoke ROLE/NAME}. */
@Command(
        name = "revoke",
        description = {
            "Revokes all certificates of one holder.",
            "Servers reject the holder from then on, and its name can be used again."
        },
        footer = "dbfs cert revoke mount/laptop")
public final class CertRevokeCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private SystemOptions system;

    @Parameters(
            index = "0",
            paramLabel = "ROLE/NAME",
            description = "The certificate holder, as shown by `dbfs cert list`.")
    private String holder;

    @Option(names = "--force", hidden = true, description = "Has no effect.")
    @SuppressWarnings("UnusedVariable") // accepted for existing scripts
    private boolean force;

    @Override
    public void run() {
        Logs.ofTool(common);
        int slash = holder.indexOf('/');
        String name = holder.substring(slash + 1);
        if (slash < 0 || !PeerIdentity.isName(name)) {
            throw CommandFailure.usage(
                    holder + ": not a valid certificate holder (expected: ROLE/NAME, such as mount/laptop)");
        }
        Role role = RoleNames.parse(holder, holder.substring(0, slash));
        try (SystemAccess access = SystemAccess.toAuthority(system)) {
            int revoked = revoke(access, role, name);
            spec.commandLine()
                    .getOut()
                    .println("revoked  " + holder + ": " + revoked + (revoked == 1 ? " certificate" : " certificates"));
        }
    }

    /** Revokes all certificates of a holder; returns how many. */
    public static int revoke(SystemAccess access, Role role, String name) {
        return access.supernode(calls -> new CertificateCalls(calls).revoke(role, name));
    }
}
