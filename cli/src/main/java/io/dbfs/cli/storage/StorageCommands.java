package io.dbfs.cli.storage;

import io.dbfs.cli.base.NamedCommand;
import java.util.List;

/** The commands that manage storage, in the order of the help. */
public final class StorageCommands {
    public static final List<NamedCommand> ALL = List.of(
            new NamedCommand("cluster", ClusterCommand.class),
            new NamedCommand("retained", RetainedCommand.class),
            new NamedCommand("policy", PolicyCommand.class),
            new NamedCommand("why", WhyCommand.class),
            new NamedCommand("whatif", WhatIfCommand.class),
            new NamedCommand("scrub", ScrubCommand.class),
            new NamedCommand("fsck", FsckCommand.class),
            new NamedCommand("gc", GcCommand.class),
            new NamedCommand("quota", QuotaCommand.class),
            new NamedCommand("snapshot", SnapshotCommand.class),
            new NamedCommand("backup", BackupCommand.class),
            new NamedCommand("rollback", RollbackCommand.class));

    private StorageCommands() {}
}
