package io.dbfs.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LauncherTest {
    @TempDir
    Path directory;

    @Test
    void theShortNameIsSaidOnlyWhereItFindsThisProgram() throws IOException {
        Path own = program("tree/scripts");
        Path installed = Files.createDirectories(directory.resolve("bin"));
        Optional<String> launcher = Optional.of(own.toString());
        assertEquals(own.toString(), Launcher.command(launcher, "/nowhere::" + installed));
        Files.createSymbolicLink(installed.resolve("dbfs"), own);
        assertEquals("dbfs", Launcher.command(launcher, "/nowhere::" + installed));
        Path other = program("other");
        assertEquals(own.toString(), Launcher.command(launcher, other.getParent() + ":" + installed));
    }

    private Path program(String folder) throws IOException {
        Path program = Files.createDirectories(directory.resolve(folder)).resolve("dbfs");
        return Files.createFile(
                program, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
    }
}
