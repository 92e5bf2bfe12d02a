package io.dbfs.cli.files;

import io.dbfs.cli.base.NamedCommand;
import java.util.List;

/** The commands that work on files, in the order of the help. */
public final class FileCommands {
    public static final List<NamedCommand> ALL = List.of(
            new NamedCommand("ls", ListCommand.class),
            new NamedCommand("stat", StatCommand.class),
            new NamedCommand("find", FindCommand.class),
            new NamedCommand("du", DuCommand.class),
            new NamedCommand("info", InfoCommand.class),
            new NamedCommand("put", PutCommand.class),
            new NamedCommand("get", GetCommand.class),
            new NamedCommand("cat", CatCommand.class),
            new NamedCommand("mkdir", MakeDirectoryCommand.class),
            new NamedCommand("mv", MoveCommand.class),
            new NamedCommand("update", UpdateCommand.class),
            new NamedCommand("rm", RemoveCommand.class),
            new NamedCommand("undelete", UndeleteCommand.class),
            new NamedCommand("versions", VersionsCommand.class),
            new NamedCommand("tag", TagCommand.class),
            new NamedCommand("watch", WatchCommand.class),
            new NamedCommand("transfers", TransfersCommand.class),
            new NamedCommand("warmup", WarmupCommand.class),
            new NamedCommand("connection", ConnectionCommand.class));

    private FileCommands() {}
}
