package io.dbfs.cli;

import static io.dbfs.cli.CommandGroup.FILES;
import static io.dbfs.cli.CommandGroup.GETTING_STARTED;
import static io.dbfs.cli.CommandGroup.MONITORING;
import static io.dbfs.cli.CommandGroup.SECURITY;
import static io.dbfs.cli.CommandGroup.SERVERS;
import static io.dbfs.cli.CommandGroup.STORAGE;

import io.dbfs.cli.files.CatCommand;
import io.dbfs.cli.files.ConnectionCommand;
import io.dbfs.cli.files.DuCommand;
import io.dbfs.cli.files.FindCommand;
import io.dbfs.cli.files.GetCommand;
import io.dbfs.cli.files.InfoCommand;
import io.dbfs.cli.files.ListCommand;
import io.dbfs.cli.files.MakeDirectoryCommand;
import io.dbfs.cli.files.MoveCommand;
import io.dbfs.cli.files.PutCommand;
import io.dbfs.cli.files.RemoveCommand;
import io.dbfs.cli.files.StatCommand;
import io.dbfs.cli.files.TagCommand;
import io.dbfs.cli.files.TransfersCommand;
import io.dbfs.cli.files.UndeleteCommand;
import io.dbfs.cli.files.UpdateCommand;
import io.dbfs.cli.files.VersionsCommand;
import io.dbfs.cli.files.WarmupCommand;
import io.dbfs.cli.files.WatchCommand;
import io.dbfs.cli.monitor.BenchCommand;
import io.dbfs.cli.monitor.ConsoleCommand;
import io.dbfs.cli.monitor.DoctorCommand;
import io.dbfs.cli.monitor.HealthCommand;
import io.dbfs.cli.monitor.ProfileCommand;
import io.dbfs.cli.monitor.SlowCommand;
import io.dbfs.cli.monitor.StatusCommand;
import io.dbfs.cli.monitor.SupportBundleCommand;
import io.dbfs.cli.monitor.TasksCommand;
import io.dbfs.cli.monitor.TopCommand;
import io.dbfs.cli.security.CertCommand;
import io.dbfs.cli.security.EncryptionCommand;
import io.dbfs.cli.security.ExportCommand;
import io.dbfs.cli.security.SecurityCommand;
import io.dbfs.cli.security.TokenCommand;
import io.dbfs.cli.security.UserCommand;
import io.dbfs.cli.server.ConfigCommand;
import io.dbfs.cli.server.CsiCommand;
import io.dbfs.cli.server.GatewayCommand;
import io.dbfs.cli.server.HostKeeperCommand;
import io.dbfs.cli.server.NodeCommand;
import io.dbfs.cli.server.SupernodeCommand;
import io.dbfs.cli.server.UpgradeCommand;
import io.dbfs.cli.start.DownCommand;
import io.dbfs.cli.start.InitCommand;
import io.dbfs.cli.start.JoinCommand;
import io.dbfs.cli.start.LeaveCommand;
import io.dbfs.cli.start.MountCommand;
import io.dbfs.cli.start.UmountCommand;
import io.dbfs.cli.start.UpCommand;
import io.dbfs.cli.start.VersionCommand;
import io.dbfs.cli.storage.BackupCommand;
import io.dbfs.cli.storage.ClusterCommand;
import io.dbfs.cli.storage.FsckCommand;
import io.dbfs.cli.storage.GcCommand;
import io.dbfs.cli.storage.PolicyCommand;
import io.dbfs.cli.storage.QuotaCommand;
import io.dbfs.cli.storage.RetainedCommand;
import io.dbfs.cli.storage.RollbackCommand;
import io.dbfs.cli.storage.ScrubCommand;
import io.dbfs.cli.storage.SnapshotCommand;
import io.dbfs.cli.storage.WhatIfCommand;
import io.dbfs.cli.storage.WhyCommand;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.HelpCommand;

/** All top-level commands, in the order of the help. A command is only inspected when it is used, which shortens the start. */
final class Commands {
    /** @param group null for a hidden command */
    record Entry(String name, Class<?> type, @Nullable CommandGroup group) {}

    static final List<Entry> ALL = List.of(
            new Entry("up", UpCommand.class, GETTING_STARTED),
            new Entry("down", DownCommand.class, GETTING_STARTED),
            new Entry("init", InitCommand.class, GETTING_STARTED),
            new Entry("join", JoinCommand.class, GETTING_STARTED),
            new Entry("leave", LeaveCommand.class, GETTING_STARTED),
            new Entry("mount", MountCommand.class, GETTING_STARTED),
            new Entry("umount", UmountCommand.class, GETTING_STARTED),
            new Entry("doctor", DoctorCommand.class, GETTING_STARTED),
            new Entry("version", VersionCommand.class, GETTING_STARTED),
            new Entry("completion", CompletionCommand.class, GETTING_STARTED),
            new Entry("help", HelpCommand.class, GETTING_STARTED),
            new Entry("ls", ListCommand.class, FILES),
            new Entry("stat", StatCommand.class, FILES),
            new Entry("find", FindCommand.class, FILES),
            new Entry("du", DuCommand.class, FILES),
            new Entry("info", InfoCommand.class, FILES),
            new Entry("put", PutCommand.class, FILES),
            new Entry("get", GetCommand.class, FILES),
            new Entry("cat", CatCommand.class, FILES),
            new Entry("mkdir", MakeDirectoryCommand.class, FILES),
            new Entry("mv", MoveCommand.class, FILES),
            new Entry("update", UpdateCommand.class, FILES),
            new Entry("rm", RemoveCommand.class, FILES),
            new Entry("undelete", UndeleteCommand.class, FILES),
            new Entry("versions", VersionsCommand.class, FILES),
            new Entry("tag", TagCommand.class, FILES),
            new Entry("watch", WatchCommand.class, FILES),
            new Entry("transfers", TransfersCommand.class, FILES),
            new Entry("warmup", WarmupCommand.class, FILES),
            new Entry("connection", ConnectionCommand.class, FILES),
            new Entry("status", StatusCommand.class, MONITORING),
            new Entry("health", HealthCommand.class, MONITORING),
            new Entry("console", ConsoleCommand.class, MONITORING),
            new Entry("top", TopCommand.class, MONITORING),
            new Entry("slow", SlowCommand.class, MONITORING),
            new Entry("profile", ProfileCommand.class, MONITORING),
            new Entry("tasks", TasksCommand.class, MONITORING),
            new Entry("bench", BenchCommand.class, MONITORING),
            new Entry("support-bundle", SupportBundleCommand.class, MONITORING),
            new Entry("cluster", ClusterCommand.class, STORAGE),
            new Entry("retained", RetainedCommand.class, STORAGE),
            new Entry("policy", PolicyCommand.class, STORAGE),
            new Entry("why", WhyCommand.class, STORAGE),
            new Entry("whatif", WhatIfCommand.class, STORAGE),
            new Entry("scrub", ScrubCommand.class, STORAGE),
            new Entry("fsck", FsckCommand.class, STORAGE),
            new Entry("gc", GcCommand.class, STORAGE),
            new Entry("quota", QuotaCommand.class, STORAGE),
            new Entry("snapshot", SnapshotCommand.class, STORAGE),
            new Entry("backup", BackupCommand.class, STORAGE),
            new Entry("rollback", RollbackCommand.class, STORAGE),
            new Entry("token", TokenCommand.class, SECURITY),
            new Entry("cert", CertCommand.class, SECURITY),
            new Entry("user", UserCommand.class, SECURITY),
            new Entry("export", ExportCommand.class, SECURITY),
            new Entry("security", SecurityCommand.class, SECURITY),
            new Entry("encryption", EncryptionCommand.class, SECURITY),
            new Entry("supernode", SupernodeCommand.class, SERVERS),
            new Entry("node", NodeCommand.class, SERVERS),
            new Entry("gateway", GatewayCommand.class, SERVERS),
            new Entry("csi", CsiCommand.class, SERVERS),
            new Entry("host-keeper", HostKeeperCommand.class, SERVERS),
            new Entry("config", ConfigCommand.class, SERVERS),
            new Entry("upgrade", UpgradeCommand.class, SERVERS),
            new Entry("man-pages", ManPagesCommand.class, null),
            new Entry("command-reference", CommandReferenceCommand.class, null));

    /** The commands that describe all others. */
    private static final Set<String> NEED_ALL = Set.of("help", "completion", "man-pages", "command-reference");

    private Commands() {}

    /** Returns the commands that a command line with this first word needs. */
    static List<Entry> neededFor(String word) {
        List<Entry> named =
                ALL.stream().filter(entry -> entry.name().equals(word)).toList();
        return named.isEmpty() || NEED_ALL.contains(word) ? ALL : named;
    }
}
