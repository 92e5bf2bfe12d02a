package io.dbfs.cli.security;

import io.dbfs.cli.base.NamedCommand;
import java.util.List;

/** The commands that manage access and encryption, in the order of the help. */
public final class AccessCommands {
    public static final List<NamedCommand> ALL = List.of(
            new NamedCommand("token", TokenCommand.class),
            new NamedCommand("cert", CertCommand.class),
            new NamedCommand("user", UserCommand.class),
            new NamedCommand("export", ExportCommand.class),
            new NamedCommand("security", SecurityCommand.class),
            new NamedCommand("encryption", EncryptionCommand.class));

    private AccessCommands() {}
}
