package io.dbfs.host;

import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The systemd unit that runs a server's configuration file.
 *
 * @param name such as {@code dbfs-node@disk1.service}
 */
public record ServerUnit(String name) {
    /** The directory of the units' configuration files. */
    public static final Path CONFIGURATION = Path.of("/etc/dbfs");

    private static final Path SYSTEMD = Path.of("/run/systemd/system");
    /** Where the archive's installer puts units, and where packages do. */
    private static final List<Path> UNITS = List.of(Path.of("/etc/systemd/system"), Path.of("/usr/lib/systemd/system"));

    private static final String SUFFIX = ".yaml";
    /** Directories that appear empty to the units, which run in their own mount namespaces. */
    private static final List<Path> HIDDEN =
            List.of(Path.of("/home"), Path.of("/root"), Path.of("/run/user"), Path.of("/tmp"), Path.of("/var/tmp"));

    /**
     * The unit of a file.
     *
     * @throws CommandFailure if no unit reads this file
     */
    public static ServerUnit of(String role, Path file) {
        boolean isSupernode = role.equals("supernode");
        String fileName = file.getFileName().toString();
        String expected = isSupernode ? role + SUFFIX : "NAME" + SUFFIX;
        boolean isRead = isSupernode ? fileName.equals(expected) : fileName.endsWith(SUFFIX);
        if (!isRead || !CONFIGURATION.equals(file.getParent())) {
            throw CommandFailure.usage(
                    file + ": no systemd unit reads this file (expected: " + CONFIGURATION.resolve(expected) + ")");
        }
        String instance = fileName.substring(0, fileName.length() - SUFFIX.length());
        return new ServerUnit(isSupernode ? "dbfs-supernode.service" : "dbfs-" + role + "@" + instance + ".service");
    }

    /** Whether systemd runs on this host and has the unit. */
    public boolean isInstalled() {
        int instance = name.indexOf('@');
        String file = instance < 0 ? name : name.substring(0, instance + 1) + ".service";
        return Files.exists(SYSTEMD) && UNITS.stream().anyMatch(directory -> Files.exists(directory.resolve(file)));
    }

    /**
     * Starts the unit now and at every boot.
     *
     * @throws CommandFailure with the reason
     */
    public void enable() throws IOException {
        Systemd.OF_HOST.enable(name);
    }

    /** Stops and disables the unit. Fails like {@link #enable}. */
    public void disable() throws IOException {
        Systemd.OF_HOST.control("disable", "--now", name);
    }

    /** The unit's drop-in file, relative to systemd's unit directory, with the settings for its data directory. */
    public Path dropIn() {
        return Path.of(name + ".d", "data.conf");
    }

    /**
     * The content of {@link #dropIn}: the unit may write to the directory, and only starts after its disk is mounted.
     *
     * @throws CommandFailure if the directory is hidden from the unit
     */
    public static String dropInText(Path data) {
        requireVisible("data", data);
        String path = quoted(data.toString());
        return "# Written by \"dbfs config prepare\".\n[Unit]\nRequiresMountsFor=" + path
                + "\n\n[Service]\nReadWritePaths=" + path + "\n";
    }

    /**
     * Returns a line to append to {@link #dropInText} that lets the unit write backups. The unit also starts without that directory.
     *
     * @throws CommandFailure if the directory is hidden from the unit
     */
    public static String backupsLine(Path backups) {
        requireVisible("backup_directory", backups);
        return "ReadWritePaths=" + quoted("-" + backups) + "\n";
    }

    /** As {@link #dropInText}, for a process with several disks, which starts even if some are not mounted. */
    public static String dropInForDisks(List<Path> disks) {
        StringBuilder text = new StringBuilder("# Written by \"dbfs config prepare\".\n[Service]\n");
        for (Path disk : disks) {
            requireVisible("disk", disk);
            text.append("ReadWritePaths=").append(quoted("-" + disk)).append('\n');
        }
        return text.toString();
    }

    /** Lets the unit write to a directory at once if it is running, because a drop-in applies only after a restart. */
    public void allowWrites(Path directory) throws IOException {
        String process = Programs.run("systemctl", "show", "--property=MainPID", "--value", name)
                .firstLine();
        Path real = directory.toRealPath();
        if (process.equals("0") || Files.isWritable(Path.of("/proc", process, "root", real.toString()))) {
            return;
        }
        // A bind mount would keep the disk busy after it has been unmounted, so it is used only for a subdirectory.
        if (Programs.run("nsenter", "--target", process, "--mount", "mount", "-o", "remount,bind,rw", real.toString())
                        .exitCode()
                != 0) {
            Systemd.OF_HOST.control("bind", name, real.toString());
        }
    }

    /** Fails if the units cannot see a directory. */
    public static void requireVisible(String key, Path directory) {
        if (HIDDEN.stream().anyMatch(directory::startsWith)) {
            throw CommandFailure.usage(key + ": " + directory
                    + ": not accessible to the systemd unit (expected: a directory outside "
                    + String.join(", ", HIDDEN.stream().map(Path::toString).toList()) + ")");
        }
    }

    /** Quoted for systemd (systemd.syntax(7)), with escaped percent signs, which start specifiers. */
    private static String quoted(String path) {
        return '"' + path.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%") + '"';
    }

    /** Makes systemd read its units again, if it runs on this host. */
    public static void reloadAll() throws IOException {
        if (Files.exists(SYSTEMD)) {
            Systemd.OF_HOST.control("daemon-reload");
        }
    }
}
