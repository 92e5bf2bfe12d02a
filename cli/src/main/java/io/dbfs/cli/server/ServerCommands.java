package io.dbfs.cli.server;

import io.dbfs.cli.base.NamedCommand;
import java.util.List;

/** The commands that run and manage servers, in the order of the help. */
public final class ServerCommands {
    public static final List<NamedCommand> ALL = List.of(
            new NamedCommand("supernode", SupernodeCommand.class),
            new NamedCommand("node", NodeCommand.class),
            new NamedCommand("gateway", GatewayCommand.class),
            new NamedCommand("csi", CsiCommand.class),
            new NamedCommand("host-keeper", HostKeeperCommand.class),
            new NamedCommand("config", ConfigCommand.class),
            new NamedCommand("upgrade", UpgradeCommand.class));

    private ServerCommands() {}
}
