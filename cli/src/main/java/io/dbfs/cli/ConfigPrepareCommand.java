package io.dbfs.cli;

import io.dbfs.cli.local.Servers;
import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.ServerUnit;
import io.dbfs.cli.system.UnitUser;
import io.dbfs.common.DataDirectory;
import io.dbfs.daemon.MountSettings;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.daemon.process.Programs;
import io.dbfs.daemon.process.User;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code dbfs config prepare FILE}. */
@Command(
        name = "prepare",
        description = {
            "Prepares the data directory of a server for its systemd unit.",
            "Creates the directory, makes the user dbfs its owner, and allows the unit to write to it."
                    + " This is required for data directories outside /var/lib/dbfs. The `backup_directory` of a supernode"
                    + " is prepared in the same way."
        },
        footer = "dbfs config prepare /etc/dbfs/disk2.yaml")
final class ConfigPrepareCommand implements Runnable {
    private static final Path UNITS = Path.of("/etc/systemd/system");

    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Parameters(
            paramLabel = "FILE",
            description = "The configuration file of a supernode or node, such as /etc/dbfs/disk2.yaml.")
    private Path file;

    @Option(
            names = "--replace-lost",
            description = "Replace a supernode process that has lost its data. It copies the state from the other"
                    + " processes before it votes.")
    private boolean replaceLost;

    @Override
    public void run() {
        Logs.ofTool(common);
        String role = Roles.check(file).role();
        if (role.equals(MountSettings.SCHEMA.role()) || role.equals("gateway")) {
            throw CommandFailure.usage(file + ": a " + role + " has no data directory");
        }
        if (replaceLost && !role.equals("supernode")) {
            throw CommandFailure.usage(
                    "--replace-lost is for supernodes; remove the lost node (dbfs node remove), then start a new"
                            + " node with a new name and without `members`");
        }
        ServerUnit unit = ServerUnit.of(role, file.toAbsolutePath().normalize());
        Path data = Servers.data(role, file);
        Optional<Path> backups = Servers.separateBackups(role, file);
        String dropIn = ServerUnit.dropInText(data)
                + backups.map(ServerUnit::backupsLine).orElse("");
        if (!User.isRoot()) {
            throw CommandFailure.failed(
                    "only root can prepare a data directory; run: sudo dbfs config prepare " + file);
        }
        try {
            Files.createDirectories(data);
            requireUnusedByOthers(data);
            if (backups.isPresent()) {
                requireUnusedByOthers(Files.createDirectories(backups.get()));
                UnitUser.give(backups.get());
            }
            if (replaceLost) {
                Servers.replaceLostSupernode(file);
            }
            UnitUser.give(data);
            Path path = UNITS.resolve(unit.dropIn());
            Files.createDirectories(path.getParent());
            Files.writeString(path, dropIn);
            reloadUnits();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        spec.commandLine().getOut().println(data + " is ready; start with: systemctl enable --now " + unit.name());
    }

    /** This changes the owner of existing files: a mistake such as {@code data: /var} must not damage the system. */
    static void requireUnusedByOthers(Path data) throws IOException {
        try (Stream<Path> children = Files.list(data)) {
            List<String> names =
                    children.map(child -> child.getFileName().toString()).toList();
            if (!names.contains(DataDirectory.LOCK_FILE)
                    && !List.of(UnitUser.DISK_FOLDER).containsAll(names)) {
                throw CommandFailure.failed(data
                        + ": contains files of other programs (expected: an empty directory or a dbfs data directory)");
            }
        }
    }

    private static void reloadUnits() throws IOException {
        if (Files.notExists(Path.of("/run/systemd/system"))) {
            return;
        }
        Programs.Result result = Programs.runWithoutTimeout("systemctl", "daemon-reload");
        if (result.exitCode() != 0) {
            throw CommandFailure.failed("systemctl daemon-reload: " + result.firstLine());
        }
    }
}
