package io.dbfs.test.scripts;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClassArchiveTest {
    private static final Path LIB = Path.of("").toAbsolutePath().resolveSibling("scripts/lib");

    @TempDir
    Path directory;

    /** The archive is built in the background while the first real server starts. */
    @Test
    void theTemporarySystemLeavesThePortOfTheConsoleFree() throws IOException {
        assumeTrue(Files.isWritable(Path.of("/dev/fuse")), "FUSE is not available");
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=25\n");
        Files.writeString(Files.createDirectory(directory.resolve("bin")).resolve("java"), """
                #!/bin/sh
                echo "$@" >>"$JAVA_HOME/calls"
                """);
        String calls = Shell.run(directory, """
                chmod +x bin/java
                ! JAVA_HOME=$PWD '%s/archive-daemons' "$PWD/archive" "$PWD/dbfs.jar"
                grep ArchiveClassesAtExit calls
                """.formatted(LIB));
        assertTrue(calls.contains(" --console off"), calls);
    }
}
