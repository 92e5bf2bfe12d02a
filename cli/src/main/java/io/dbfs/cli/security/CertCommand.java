package io.dbfs.cli.security;

import io.dbfs.admin.security.CertificateAdmin;
import io.dbfs.admin.security.HostViews;
import io.dbfs.admin.security.RoleNames;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.setup.HostRenewal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs cert}. */
@Command(
        name = "cert",
        description = "Lists, renews and revokes certificates, and rotates the CA.",
        footer = "dbfs cert list",
        synopsisSubcommandLabel = "COMMAND")
final class CertCommand extends BaseCommand {
    @Command(
            name = "list",
            description = "Lists all unexpired certificates and their holders.",
            footer = "dbfs cert list")
    void list(
            @Mixin SystemOptions system,
            @Mixin Output.Document output,
            @Option(
                            names = "--all",
                            description = "Also list members whose certificates have expired and can still be renewed.")
                    boolean all) {
        CertificateAdmin admin = system.admin().certificates();
        List<HostViews.Certificate> certificates = all ? admin.listWithExpired() : admin.list();
        AlignedTable table = new AlignedTable("HOLDER", "STATE", "ISSUED", "EXPIRES", "SERIAL", "TOKEN");
        certificates.forEach(one -> table.row(
                one.role() + "/" + one.name(),
                state(one),
                one.issued(),
                one.expires(),
                one.serial(),
                Objects.toString(one.token(), "")));
        output.print(certificates, table);
    }

    private static String state(HostViews.Certificate certificate) {
        if (certificate.revoked()) {
            return "REVOKED";
        }
        return Instant.parse(certificate.expires())
                        .isAfter(InstantSource.system().instant())
                ? "valid"
                : "expired";
    }

    @Command(
            name = "revoke",
            description = {
                "Revokes all certificates of one holder.",
                "Servers reject the holder from then on, and its name can be used again."
            },
            footer = "dbfs cert revoke mount/laptop")
    void revoke(
            @Mixin SystemOptions system,
            @Parameters(
                            index = "0",
                            paramLabel = "ROLE/NAME",
                            description = "The certificate holder, as shown by `dbfs cert list`.")
                    String holder,
            @Option(names = "--force", hidden = true, description = "Has no effect.") boolean force) {
        int slash = holder.indexOf('/');
        String name = holder.substring(slash + 1);
        if (slash < 0 || !PeerIdentity.isName(name)) {
            throw CommandFailure.usage(
                    holder + ": not a valid certificate holder (expected: ROLE/NAME, such as mount/laptop)");
        }
        Role role = RoleNames.parse(holder, holder.substring(0, slash));
        int revoked = system.admin().certificates().revoke(role, name);
        out().println("revoked  " + holder + ": " + revoked + (revoked == 1 ? " certificate" : " certificates"));
    }

    @Command(
            name = "renew",
            description = {
                "Renews all certificates of this host immediately.",
                "Certificates are renewed automatically, so this is rarely needed. It also works after a certificate has"
                        + " expired. Running processes reload the certificates without a restart."
            },
            footer = "dbfs cert renew")
    void renew(
            @Mixin SystemOptions system,
            @Option(
                            names = "--if-due",
                            description =
                                    "Renew only the certificates that are due. The timer `dbfs-certificates.timer` runs this every hour.")
                    boolean ifDue) {
        new HostRenewal(ifDue, system.timeout(), out()).run(system::supernodes);
    }

    @Command(
            name = "rotate-ca",
            description = {
                "Creates a new certificate authority (CA) for all future certificates.",
                "Each previous CA remains trusted until the last certificate that it issued has expired."
            },
            footer = "dbfs cert rotate-ca")
    void rotate(@Mixin SystemOptions system) {
        out().println("rotated  a new CA now issues certificates; "
                + system.admin().certificates().rotate().getAuthoritiesCount()
                + " CAs are trusted, the previous ones until their last certificate expires");
    }
}
