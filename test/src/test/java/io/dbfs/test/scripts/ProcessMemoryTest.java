package io.dbfs.test.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher passes the memory limits that Java computes to servers, and starts other commands without them. */
final class ProcessMemoryTest {
    private static final Path LIB = Path.of("").toAbsolutePath().resolveSibling("scripts/lib");
    private static final long MIB = 1 << 20;

    /** Serves as the root of the cgroups and as the build directory. */
    @TempDir
    Path directory;

    @BeforeEach
    void writeJar() throws IOException {
        String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" "));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        new JarOutputStream(Files.newOutputStream(directory.resolve("dbfs.jar")), manifest).close();
    }

    @Test
    void aServerGetsTheLimitsOfItsContainerAndItsFile() throws IOException {
        Files.writeString(directory.resolve("memory.max"), 600 * MIB + "\n");
        Files.writeString(directory.resolve("own.yaml"), "read_ahead: \"160 MiB\"\n");

        String flags = flags("mount -c own.yaml").output();

        assertTrue(flags.contains(" -Xmx120m -XX:MaxDirectMemorySize=320m"), flags);
    }

    @Test
    void tooLittleMemoryIsRefusedAtOnce() throws IOException {
        Files.writeString(directory.resolve("memory.max"), 100 * MIB + "\n");

        Shell.Result refused = flags("supernode -c own.yaml");

        assertEquals(1, refused.status());
        assertTrue(refused.output().contains("memory of this container: 100 MiB (expected: 384 MiB"), refused::output);
    }

    @Test
    void subcommandsOfServersGetTheJvmOfACommandWithoutRunningJavaFirst() throws IOException {
        Files.delete(directory.resolve("dbfs.jar"));

        for (String command : new String[] {"node list", "node drain a-c --json", "supernode -v list"}) {
            String flags = flags(command).output();
            assertTrue(flags.contains(" -XX:CompileThresholdScaling=5 "), flags);
        }
    }

    private Shell.Result flags(String command) {
        return Shell.tryRun(
                directory, Duration.ofSeconds(60), """
                export DBFS_CGROUP=$PWD DBFS_JAVA_OPTS=
                . '%1$s/packages.sh'
                . '%1$s/jvm.sh'
                build=$PWD JAVA_HOME='%2$s'
                jvm_flags "$(role_of %3$s)" %3$s
                echo "${jvm[*]}"
                """.formatted(LIB, System.getProperty("java.home"), command));
    }
}
