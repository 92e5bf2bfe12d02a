package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.KeptMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills and reloads the daemon of a mount with a keeper. The long form is {@code scripts/system-tests/takeover}. */
@Timeout(240)
final class TakeoverIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    Path scratch;

    private final Deployment deployment = DefaultSystem.get();

    private KeptMount mount;

    @BeforeEach
    void mount() throws IOException {
        mount = new KeptMount(Files.createTempDirectory(scratch, "kept"), deployment);
    }

    @AfterEach
    void unmount() {
        mount.close();
    }

    @Test
    void programsContinueThroughACrashAndAReload() throws InterruptedException {
        mount.runWhileBusy(deployment.mount(), "crash; reload");

        Await.until(
                "the restarts are reported",
                TIMEOUT,
                () -> deployment.status().getMountsList().stream()
                        .anyMatch(status -> status.getRestarts().getCrashes() == 1
                                && status.getRestarts().getReloads() == 1));
        Await.until(
                "the crash is a finding",
                TIMEOUT,
                () -> deployment
                        .dbfs("health")
                        .out()
                        .lines()
                        .anyMatch(line -> line.contains("MOUNT_RESTARTED") && line.contains(scratch.toString())));
        assertEquals(0, mount.unmount());
    }

    @Test
    void aSuccessorNeedsNoRunDirectory() throws InterruptedException {
        mount.run("pid=$(daemon); rm -r $home/run; : > $home/run; kill -KILL $pid; touch file");

        assertEquals(0, mount.unmount());
    }

    @Test
    void aFailedReloadChangesNothingAndACrashLoopEndsInErrors() throws IOException, InterruptedException {
        mount.breakNewDaemons();
        String daemon = mount.run("daemon");

        assertTrue(mount.run("fails reload").contains("the old one continues"));
        assertEquals(daemon, mount.run("touch file; daemon"));

        String error = mount.run("crash; fails touch file");
        assertTrue(error.contains("not connected") || error.contains("connection abort"), error);
        assertNotEquals(0, mount.awaitExit());
    }
}
