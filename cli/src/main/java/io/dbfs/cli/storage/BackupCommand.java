package io.dbfs.cli.storage;

import io.dbfs.admin.AdminClient;
import io.dbfs.cli.backup.BackupContentsCommand;
import io.dbfs.cli.backup.BackupRunCommand;
import io.dbfs.cli.backup.BackupTargetCommand;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.CommandFailure;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.raft.backup.BackupKey;
import io.dbfs.server.ServerFile;
import io.dbfs.setup.BackupSummary;
import io.dbfs.setup.HostBackups;
import io.dbfs.setup.ServerRestore;
import io.dbfs.support.host.HostName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs backup}. */
@Command(
        name = "backup",
        description = {
            "Backs up and restores file contents, or only the metadata.",
            "A content backup (target, run, contents) has the files and settings, and survives the loss of all hosts.",
            "A metadata backup (create, list, verify, restore) has the namespace and the locations of file data, but not the data itself."
        },
        subcommands = {BackupTargetCommand.class, BackupRunCommand.class, BackupContentsCommand.class},
        footer = {
            "dbfs backup target add offsite sftp:backup@vault:/srv/dbfs",
            "dbfs backup run offsite",
            "dbfs backup create /backup/monday"
        })
final class BackupCommand extends BaseCommand {
    @Command(
            name = "create",
            description = {
                "Backs up all metadata of a running system.",
                "Writes the backup to a new directory and verifies it. For every file in the backed-up"
                        + " namespace, the backup records the location of its data as of the same time or slightly later.",
                "The backup of an encrypted system is encrypted for its recovery key. Keep other backups secret: they contain all names, token hashes and encrypted keys."
            },
            footer = "dbfs backup create /backup/monday")
    void create(
            @Mixin SystemOptions system,
            @Parameters(index = "0", paramLabel = "BACKUP", description = "The directory to create.") Path backup,
            @Option(
                            names = "--keep-snapshot",
                            paramLabel = "TIME",
                            defaultValue = "1d",
                            description =
                                    "Take a snapshot first and keep it for this long, so that a restore finds the data of all its files. 0 takes none (default: ${DEFAULT-VALUE}).")
                    String keepSnapshot)
            throws IOException {
        Duration keep = ArgumentChecks.duration(
                "--keep-snapshot", keepSnapshot, Duration.ZERO, Duration.ofDays(3660), "0 to 3660d");
        Runnable prepare = () -> {
            warnIfTarget(system.admin(), backup);
            takeSnapshot(system.admin(), keep);
        };
        out().println(backup + ": "
                + HostBackups.create(backup, system::admin, prepare, progress()).text());
    }

    private void warnIfTarget(AdminClient admin, Path backup) {
        if (admin.status().getBackupTargetsList().stream()
                .anyMatch(status -> status.getTarget().getName().equals(backup.toString()))) {
            err().println("warning: this is a metadata backup in " + backup.toAbsolutePath()
                    + "; for a content backup to the target of this name, run: dbfs backup run " + backup);
        }
    }

    /** A backup without a snapshot is better than none, so a failure is only a warning. */
    private void takeSnapshot(AdminClient admin, Duration keep) {
        if (keep.isZero() || admin.statusFromLeader().getFeatureLevel() < FeatureLevel.RELEASE_0_3) {
            return;
        }
        try {
            SnapshotCommand.warnOfUnflushed(admin.snapshots().createForBackup(keep), err());
        } catch (CommandFailure failure) {
            err().println("warning: the backup has no snapshot of its own: " + failure.getMessage());
        }
    }

    @Command(
            name = "list",
            description = {
                "Lists the scheduled metadata backups on the supernode hosts.",
                "Asks each running supernode process for its own backups, and works without a leader."
            },
            footer = "dbfs backup list")
    void list(@Mixin SystemOptions system, @Mixin Output.Lines output) {
        List<SupernodeStatus> supernodes = system.admin().status().getSupernodesList();
        output.print(
                supernodes.stream().map(ScheduledBackupText::json).toList(),
                (_, out) -> ScheduledBackupText.print(supernodes, out));
    }

    @Command(
            name = "verify",
            description = {
                "Checks that a metadata backup is complete and undamaged.",
                "Reads the whole backup, and shows when it was created and what it contains."
            },
            footer = "dbfs backup verify /backup/monday")
    void verify(
            @Mixin Output.Lines output,
            @Mixin RecoveryKeyOption key,
            @Parameters(
                            paramLabel = "BACKUP",
                            description = "A scheduled backup, or a directory written by `dbfs backup create`.")
                    Path backup)
            throws IOException {
        if (Files.notExists(backup) || Files.isRegularFile(backup.resolve("config"))) {
            throw CommandFailure.failed(backup
                    + ": no metadata backup is there; for a target or a repository, use: dbfs backup contents verify "
                    + backup);
        }
        BackupSummary summary =
                BackupSummary.of(backup, key.read().map(BackupKey::of).orElse(BackupKey.NONE), progress());
        output.println(summary.json(), backup + ": " + summary.text());
    }

    @Command(
            name = "restore",
            description = {
                "Restores the metadata of stopped servers on this host.",
                "Use this command when the whole supernode or a whole cluster has lost its metadata."
                        + " Existing chunks are kept and reused.",
                "Run it with the same backup on every host before you start any of the affected servers."
                        + " Their names and addresses must not have changed.",
                "To restore files from a content backup, use `dbfs backup contents restore`."
            },
            footer = "dbfs backup restore /backup/monday /etc/dbfs/supernode.yaml /etc/dbfs/disk1.yaml")
    void restore(
            @Parameters(
                            index = "0",
                            paramLabel = "BACKUP",
                            description = "A scheduled backup, or a directory written by `dbfs backup create`.")
                    Path backup,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "FILE",
                            description =
                                    "The configuration file of a supernode or node, such as /etc/dbfs/disk1.yaml.")
                    List<Path> files,
            @Mixin RecoveryKeyOption key,
            @Option(
                            names = "--replace",
                            description =
                                    "Move existing metadata aside. Without this option, the command fails if a server has metadata.")
                    boolean replaces,
            @Option(
                            names = "--name",
                            paramLabel = "NAME",
                            description =
                                    "The name that this host had in the system, if an encrypted backup must also restore its certificates (default: its host name).")
                    @Nullable
                    String name)
            throws IOException {
        List<ServerFile> servers = files.stream().map(ServerFile::of).toList();
        ServerRestore restore = new ServerRestore(
                backup,
                key.read(),
                name == null ? HostName.current() : name,
                replaces,
                path -> out().println("set aside " + path + "; delete it when the restored system works"),
                progress());
        for (ServerFile server : servers) {
            restore.check(server);
        }
        for (ServerFile server : servers) {
            out().println(server.path() + ": "
                    + (restore.restore(server)
                            ? "metadata restored"
                            : "will receive its metadata from the other servers when it starts"));
        }
    }
}
