package io.dbfs.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** Directories that root creates and that the user of the servers must be able to enter. */
public final class SharedDirectory {
    private SharedDirectory() {}

    /** Durably creates a directory and its missing parents with mode 0755. Existing ones are not changed. */
    public static void create(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null && Files.notExists(path)) {
            create(parent);
            Files.createDirectories(path);
            // The mode is set after the creation, so that the umask does not apply.
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
            DurableFiles.syncWithAncestors(path);
        }
    }

    /** Returns the cause and the remedy if this user cannot enter a directory above the path. */
    public static Optional<String> describeClosedParent(Path path) {
        for (Path parent = path.toAbsolutePath().getParent(); parent != null; parent = parent.getParent()) {
            if (Files.isDirectory(parent) && !Files.isExecutable(parent)) {
                return Optional.of("the user " + System.getProperty("user.name") + " cannot enter the directory "
                        + parent + "; make that user its owner, or run: chmod a+x " + parent);
            }
        }
        return Optional.empty();
    }
}
