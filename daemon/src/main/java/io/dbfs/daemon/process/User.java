package io.dbfs.daemon.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Directories of this user. */
public final class User {
    private User() {}

    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** This process's uid, as in the kernel's mount table. */
    public static Optional<String> uid() throws IOException {
        return Optional.of(Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString());
    }

    /** Describes another user in messages, with the name if the system has one. */
    public static String named(Optional<String> uid) throws IOException {
        if (uid.isEmpty()) {
            return "another user";
        }
        Programs.Result entry = Programs.run("getent", "passwd", uid.get());
        String name = entry.exitCode() == 0 ? entry.firstLine().split(":", 2)[0] + ", " : "";
        return "another user (" + name + "uid " + uid.get() + ")";
    }

    /** The default data directory for programs of ordinary users. */
    public static Path dataDirectory() {
        return environment("XDG_DATA_HOME").map(Path::of).orElseGet(() -> home().resolve(".local/share"));
    }

    /** The directory of running daemons' records; emptied by a reboot. */
    public static Path runDirectory() {
        Optional<String> chosen = environment("DBFS_RUN");
        if (chosen.isPresent()) {
            return Path.of(chosen.get()).toAbsolutePath();
        }
        if (isRoot()) {
            return Path.of("/run/dbfs");
        }
        return environment("XDG_RUNTIME_DIR")
                .map(Path::of)
                .orElseGet(() -> home().resolve(".cache"))
                .resolve("dbfs");
    }

    /** The log directory of background mounts. */
    public static Path logDirectory() {
        if (isRoot()) {
            return Path.of("/var/log/dbfs");
        }
        return environment("XDG_STATE_HOME")
                .map(Path::of)
                .orElseGet(() -> home().resolve(".local/state"))
                .resolve("dbfs");
    }

    /** Returns the directory for the state that persistent mounts keep across reboots. */
    public static Path mountCacheDirectory() {
        return isRoot() ? Path.of("/var/cache/dbfs/mounts") : logDirectory().resolve("mounts");
    }

    private static Path home() {
        return Path.of(System.getProperty("user.home"));
    }

    private static Optional<String> environment(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }
}
