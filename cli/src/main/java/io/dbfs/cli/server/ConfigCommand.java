package io.dbfs.cli.server;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.common.config.Schema;
import io.dbfs.host.ServerUnit;
import io.dbfs.server.Servers;
import io.dbfs.setup.DataPreparation;
import io.dbfs.setup.Roles;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs config}. */
@Command(
        name = "config",
        description = "Checks configuration files, prepares data directories and lists keys.",
        footer = "dbfs config check /etc/dbfs/disk1.yaml",
        synopsisSubcommandLabel = "COMMAND")
final class ConfigCommand extends BaseCommand {
    @Command(
            name = "check",
            description = {
                "Validates a configuration file.",
                "Checks the keys, their values and their consistency for any role, and those of `client.yaml`, without starting anything."
            },
            footer = "dbfs config check /etc/dbfs/disk1.yaml")
    void check(
            @Parameters(paramLabel = "FILE", description = "The file to check.") Path file,
            @Option(names = "--show", description = "Print the effective value of every key, including the defaults.")
                    boolean show,
            @Mixin Output.Document output) {
        Schema schema = Roles.check(file);
        EffectiveSettings effective = EffectiveSettings.of(schema, Roles.read(schema, file));
        output.print(effective, show ? effective.yaml() : file + ": valid (role " + schema.role() + ")\n");
    }

    @Command(
            name = "prepare",
            description = {
                "Prepares the data directory of a server for its systemd unit.",
                "Creates the directory, makes the user dbfs its owner, and allows the unit to write to it."
                        + " This is required for data directories outside /var/lib/dbfs. The `backup_directory` of a supernode"
                        + " is prepared in the same way."
            },
            footer = "dbfs config prepare /etc/dbfs/disk2.yaml")
    void prepare(
            @Parameters(
                            paramLabel = "FILE",
                            description =
                                    "The configuration file of a supernode or node, such as /etc/dbfs/disk2.yaml.")
                    Path file,
            @Option(
                            names = "--replace-lost",
                            description =
                                    "Replace a supernode process that has lost its data. It copies the state from the other"
                                            + " processes before it votes.")
                    boolean replaceLost)
            throws IOException {
        ServerUnit unit = DataPreparation.prepare(file, replaceLost);
        out().println(Servers.data(Roles.check(file).role(), file) + " is ready; start with: systemctl enable --now "
                + unit.name());
    }

    @Command(
            name = "keys",
            description = "Lists all configuration keys with their defaults.",
            footer = "dbfs config keys")
    void keys(@Mixin Output.Document output) {
        output.print(KeyTable.keys(Roles.schemas()), KeyTable.markdown(Roles.schemas()));
    }
}
