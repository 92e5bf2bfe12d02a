package io.dbfs.setup;

import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.SharedDirectory;
import io.dbfs.daemon.process.User;
import io.dbfs.host.ServerUnit;
import io.dbfs.host.UnitUser;
import io.dbfs.server.NodeSettings;
import io.dbfs.server.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Prepares the directories of a server for its systemd unit. */
public final class DataPreparation {
    private static final Path UNITS = Path.of("/etc/systemd/system");

    private DataPreparation() {}

    /**
     * Creates the directories of the server in a file, and lets its unit write to them. Returns the unit.
     *
     * @param replaceLost whether a supernode process that has lost its data is replaced
     */
    public static ServerUnit prepare(Path file, boolean replaceLost) throws IOException {
        String role = Roles.check(file).role();
        if (!role.equals("supernode") && !role.equals("node")) {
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
        List<DiskConfig> disks = role.equals("node") ? NodeSettings.disks(file) : List.of();
        // With further disks, an empty directory may be the mount point of a missing disk.
        if (!disks.isEmpty()) {
            prepareDisks(unit, data, disks);
            return unit;
        }
        SharedDirectory.create(Objects.requireNonNullElse(data.getParent(), data));
        DurableFiles.createDirectories(data);
        requireUnusedByOthers(data);
        if (backups.isPresent()) {
            SharedDirectory.create(Objects.requireNonNullElse(backups.get().getParent(), backups.get()));
            requireUnusedByOthers(DurableFiles.createDirectories(backups.get()));
            UnitUser.give(backups.get());
        }
        if (replaceLost) {
            Servers.replaceLostSupernode(file);
        }
        UnitUser.give(data);
        writeDropIn(unit, dropIn);
        return unit;
    }

    /** Lets a unit, which may be running, use several disks. Nothing is written where a disk is not mounted. */
    static void prepareDisks(ServerUnit unit, Path data, List<DiskConfig> disks) throws IOException {
        List<Path> paths = Stream.concat(Stream.of(data), disks.stream().map(DiskConfig::path))
                .toList();
        writeDropIn(unit, ServerUnit.dropInForDisks(paths));
        for (Path path : paths) {
            Path lock = path.resolve(DataDirectory.LOCK_FILE);
            if (Files.isWritable(lock)) {
                if (!UnitUser.owns(lock)) {
                    UnitUser.give(path);
                }
                if (unit.isInstalled()) {
                    unit.allowWrites(path);
                }
            }
        }
    }

    private static void writeDropIn(ServerUnit unit, String text) throws IOException {
        Path path = UNITS.resolve(unit.dropIn());
        DurableFiles.createDirectories(Objects.requireNonNull(path.getParent()));
        DurableFiles.write(path, text);
        ServerUnit.reloadAll();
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
}
