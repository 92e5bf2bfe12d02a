package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.fuse.mount.MountPointLock;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code dbfs mount --wait}. Restarts and boots are tested by {@code TakeoverIT} and {@code scripts/system-tests/systemd-test}. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
final class WaitingMountIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    static Path scratch;

    private static Deployment deployment;
    /** The mount point of a persistent mount that is absent. */
    private static Path missing;

    private Path directory;

    @BeforeAll
    static void start() throws IOException {
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "only root locks mount points");
        deployment = Deployment.start(scratch.resolve("system"), 1, 2);
        Shell.run(deployment.mount(), "mkdir shared; echo hello > shared/file; chmod 751 .; sync .");
        // Health reports it after a minute, during which other tests can run.
        missing = Files.createDirectory(scratch.resolve("missing"));
        mount(missing, deployment.security().path(), "host=web3");
        Shell.run(missing, "cat shared/file");
        succeeds("umount", missing.toString());
    }

    @AfterAll
    static void stop() throws IOException {
        if (deployment != null) {
            deployment.close();
        }
        if (missing != null) {
            MountPointLock.unlock(missing);
        }
    }

    @BeforeEach
    void makeDirectory() throws IOException {
        directory = Files.createTempDirectory(scratch, "mount");
    }

    @AfterEach
    void remove() {
        deployment.servers().forEach(ServerProcess::resume);
        deployment.awaitHealthy();
        succeeds("umount", "--persistent", "--force", directory.toString());
        Shell.run(directory, "touch writable");
    }

    private static String succeeds(String... arguments) {
        DbfsCommand.Result result = DbfsCommand.run(arguments);
        assertEquals(0, result.status(), result::toString);
        return result.out();
    }

    private String mount(Path security, String options) {
        return mount(directory, security, options);
    }

    private static String mount(Path directory, Path security, String options) {
        return succeeds(
                "mount",
                String.join(",", deployment.supernodeAddresses()),
                directory.toString(),
                "--daemon",
                "--wait",
                "-o",
                "security=" + security + "," + options);
    }

    @Test
    void aProgramWaitsUntilTheServersAnswer() throws IOException, InterruptedException {
        deployment.servers().forEach(ServerProcess::pause);
        assertTrue(mount(deployment.security().path(), "operation_timeout=2m").contains("waiting for the supernode"));
        Process program = new ProcessBuilder(
                        "bash",
                        "-c",
                        "cd \"$0\" && exec 3< . && echo opened && cat shared/file && stat -c %a . && ls",
                        directory.toString())
                .redirectErrorStream(true)
                .start();
        assertEquals("opened", program.inputReader().readLine());
        deployment.servers().forEach(ServerProcess::resume);
        assertEquals("hello", program.inputReader().readLine());
        assertEquals("751", program.inputReader().readLine());
        assertTrue(program.inputReader().lines().toList().contains("shared"));
        assertEquals(0, program.waitFor());
    }

    @Test
    void programsFailAfterTheTimeoutAndNeverWriteUnderneath() {
        deployment.servers().forEach(ServerProcess::pause);
        mount(deployment.security().path(), "operation_timeout=1s");
        assertTrue(Shell.tryRun(scratch, TIMEOUT, "touch " + directory + "/file 2>&1")
                .output()
                .contains("timed out"));
        succeeds("umount", directory.toString());
        assertNotEquals(
                0,
                Shell.tryRun(scratch, TIMEOUT, "touch " + directory + "/file").status());
    }

    @Test
    void filesUnderneathDoNotPreventTheMount() {
        Shell.run(directory, "touch stray");
        mount(deployment.security().path(), "rw");
        assertEquals("hello\n", Shell.run(directory, "cat shared/file"));
        succeeds("umount", directory.toString());
        assertEquals("stray\n", Shell.run(directory, "ls"));
    }

    @Test
    void anExportIsMountedWithItsOwnRootAndRules() {
        assertEquals(
                0,
                deployment
                        .dbfs("export", "create", "shared", "--path", "/shared", "--ro")
                        .status());
        Path host = scratch.resolve("guest");
        succeeds(
                "join",
                deployment.token("token", "create", "--role", "mount", "--export", "shared"),
                "--no-start",
                "--name",
                "guest",
                "--address",
                "127.0.0.1",
                "--config",
                host.toString());
        mount(host.resolve("security"), "rw");
        Await.until(
                "the export is served",
                TIMEOUT,
                () -> Shell.tryRun(scratch, TIMEOUT, "cat " + directory + "/file")
                                .status()
                        == 0);
        succeeds("umount", directory.toString());

        // The second start knows the export, so a working directory from before the connection stays valid.
        deployment.servers().forEach(ServerProcess::pause);
        mount(host.resolve("security"), "operation_timeout=2m");
        String servers =
                deployment.servers().stream().map(server -> " " + server.pid()).reduce("", String::concat);
        assertEquals("hello\n", Shell.run(directory, "kill -CONT" + servers + "; cat file"));
        assertTrue(Shell.tryRun(directory, TIMEOUT, "touch new 2>&1").output().contains("Read-only"));
    }

    @Test
    void healthReportsAMissingMountUntilItIsForgotten() {
        Await.until(
                "the mount is reported",
                TIMEOUT,
                () -> deployment.dbfs("health").out().contains("MOUNT_MISSING  mount web3:" + missing));
        assertEquals(0, deployment.dbfs("health", "forget", "web3").status());
        Await.until(
                "the mount is forgotten",
                TIMEOUT,
                () -> !deployment.dbfs("health").out().contains("MOUNT_MISSING"));
        assertEquals(1, deployment.dbfs("health", "forget", "web3").status());
    }
}
