package io.dbfs.test.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Directories that outlast a test class. Every user can reach them, and they are on a disk, which /tmp may not be. */
public final class Scratch {
    /** {@code scripts/test} sets the property if it has created a filesystem for this JVM. */
    private static final Path PARENT = Path.of(System.getProperty("dbfs.test.disk", "/var/tmp"));

    private Scratch() {}

    public static Path create(String prefix) throws IOException {
        Path directory = Files.createTempDirectory(PARENT, prefix);
        Shell.run(directory, "chmod 0755 .");
        return directory;
    }

    /** Removes a directory, but not the files of a mount that a failed test has left in it. */
    public static void remove(Path directory) {
        Shell.run(PARENT, "rm -rf --one-file-system '" + directory + "'");
    }
}
