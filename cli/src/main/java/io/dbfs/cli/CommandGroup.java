package io.dbfs.cli;

import io.dbfs.cli.base.NamedCommand;
import io.dbfs.cli.files.FileCommands;
import io.dbfs.cli.monitor.MonitoringCommands;
import io.dbfs.cli.security.AccessCommands;
import io.dbfs.cli.server.ServerCommands;
import io.dbfs.cli.start.StartCommands;
import io.dbfs.cli.storage.StorageCommands;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.HelpCommand;

/** The groups in which {@code dbfs --help} and the command reference list the top-level commands. */
enum CommandGroup {
    GETTING_STARTED("Getting started"),
    FILES("Files"),
    MONITORING("Monitoring"),
    STORAGE("Storage"),
    SECURITY("Security"),
    SERVERS("Servers");

    private static final List<NamedCommand> HELP = List.of(
            new NamedCommand("completion", CompletionCommand.class), new NamedCommand("help", HelpCommand.class));

    private final String title;

    CommandGroup(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    List<NamedCommand> commands() {
        return switch (this) {
            case GETTING_STARTED ->
                Stream.concat(StartCommands.ALL.stream(), HELP.stream()).toList();
            case FILES -> FileCommands.ALL;
            case MONITORING -> MonitoringCommands.ALL;
            case STORAGE -> StorageCommands.ALL;
            case SECURITY -> AccessCommands.ALL;
            case SERVERS -> ServerCommands.ALL;
        };
    }

    List<String> names() {
        return commands().stream().map(NamedCommand::name).toList();
    }
}
