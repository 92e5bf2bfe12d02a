package io.dbfs.server;

import io.dbfs.daemon.process.User;
import java.nio.file.Path;

/** The default data directory of {@code dbfs up}. */
public final class DefaultData {
    private DefaultData() {}

    /** Returns this user's directory; {@code $DBFS_DATA} takes precedence. */
    public static Path directory() {
        String chosen = System.getenv("DBFS_DATA");
        if (chosen != null && !chosen.isEmpty()) {
            return Path.of(chosen).toAbsolutePath().normalize();
        }
        return User.isRoot()
                ? ofSystem(Path.of("/var/lib"))
                : User.dataDirectory().resolve("dbfs");
    }

    /** Separate from the directory of the systemd units. Earlier versions shared it: existing data there is still used. */
    static Path ofSystem(Path parent) {
        Path earlier = parent.resolve("dbfs");
        return LocalSystem.isAt(earlier) ? earlier : parent.resolve("dbfs-up");
    }
}
