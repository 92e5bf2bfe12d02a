package io.dbfs.cli.security;

import io.dbfs.admin.security.HostViews;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.Launcher;
import io.dbfs.proto.CreateTokenRequest;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs token}. */
@Command(
        name = "token",
        description = "Creates, lists and revokes join tokens for hosts.",
        footer = "dbfs token create --role node,mount",
        synopsisSubcommandLabel = "COMMAND")
final class TokenCommand extends BaseCommand {
    @Command(
            name = "create",
            description = {"Creates a join token and prints the command that uses it.", "The token is shown only once."
            },
            footer = {"dbfs token create --role node,mount", "dbfs token create --role mount --uses 20 --lifetime 12h"})
    void create(@Mixin SystemOptions system, @Mixin TokenOptions options, @Mixin Output.Document output) {
        CreateTokenRequest request = options.request();
        output.print(system.admin().tokens().create(request), (token, out) -> {
            out.println("Token " + token.id() + " for " + String.join(", ", token.roles()) + ", valid until "
                    + token.expires() + ". On the host that joins:");
            out.println("  " + Launcher.command() + " join " + Quoting.name(String.valueOf(token.token())));
        });
    }

    @Command(
            name = "list",
            description = "Lists unexpired join tokens, without their secrets.",
            footer = "dbfs token list")
    void list(@Mixin SystemOptions system, @Mixin Output.Document output) {
        List<HostViews.Token> tokens = system.admin().tokens().list();
        AlignedTable table = new AlignedTable("TOKEN", "ROLES", "NAME", "USED", "EXPIRES", "MADE BY");
        tokens.forEach(token -> table.row(
                token.id(),
                String.join(",", token.roles())
                        + (token.supernodeUsesLeft() == 0
                                ? ""
                                : " (supernode for " + token.supernodeUsesLeft() + " more)"),
                Objects.toString(token.name(), "any"),
                token.used() + " of " + token.uses(),
                token.expires(),
                Objects.toString(token.creator(), "")));
        output.print(tokens, table);
    }

    @Command(
            name = "revoke",
            description = {"Revokes a join token.", "Hosts that have already joined with the token remain members."},
            footer = "dbfs token revoke 3f9c2a7be41d0856")
    void revoke(
            @Mixin SystemOptions system,
            @Parameters(index = "0", paramLabel = "ID", description = "The token ID, as shown by `dbfs token list`.")
                    String id) {
        ArgumentChecks.requireTokenId(id, "dbfs token list");
        system.admin().tokens().revoke(id);
        out().println("revoked  token " + id);
    }
}
