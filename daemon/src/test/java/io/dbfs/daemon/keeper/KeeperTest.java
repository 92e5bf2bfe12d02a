package io.dbfs.daemon.keeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.TimeSource;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which exits of a daemon that has not mounted make the keeper start another one. {@code TakeoverIT} has real daemons. */
@Timeout(60)
final class KeeperTest {
    @TempDir
    Path directory;

    private Keeper keep(String script, String option) throws IOException {
        String daemon = "echo start$DBFS_SUCCESSOR >> '" + directory.resolve("starts") + "'; " + script;
        return new Keeper(
                new DaemonCommand("bash", "", List.of("-c", daemon, option)), TimeSource.SYSTEM, Duration.ZERO);
    }

    /** Returns the keeper's exit status and a word for each start. */
    private String outcome(Keeper keeper) throws IOException, InterruptedException {
        return keeper.run() + " " + String.join(" ", Files.readAllLines(directory.resolve("starts")));
    }

    @Test
    void aKilledDaemonOfAPersistentMountIsReplaced() throws IOException, InterruptedException {
        assertEquals("0 start start1", outcome(keep("[[ $DBFS_SUCCESSOR ]] || kill -KILL $$", "--wait")));
    }

    @Test
    void otherMountsEndIfTheirDaemonIsKilledBeforeItHasMounted() throws IOException, InterruptedException {
        assertEquals("137 start", outcome(keep("kill -KILL $$", "--daemon")));
    }

    @Test
    void aFailureOfTheFirstStartIsPassedOn() throws IOException, InterruptedException {
        assertEquals("2 start", outcome(keep("exit 2", "--wait")));
    }

    @Test
    void aRequestToStopReachesTheDaemon() throws IOException, InterruptedException {
        Path running = directory.resolve("running");
        Keeper keeper = keep(": > '" + running + "'; exec sleep infinity", "--wait");
        Await.until("the daemon runs", () -> Files.exists(running));
        keeper.stop();

        assertEquals("143 start", outcome(keeper));
    }

    @Test
    void aSuccessorGetsNoDirectoryOfItsMountInItsEnvironment() {
        Map<String, String> environment = new HashMap<>(Map.of(
                "PATH",
                "/mnt/a/bin:/usr/bin:/mnt/ab",
                "TMPDIR",
                "/mnt/a",
                "PWD",
                "/link",
                "OLDPWD",
                "/mnt/a/old",
                "OTHER",
                "/mnt/a"));

        DaemonCommand.avoid("/mnt/a", environment);

        assertEquals(Map.of("PATH", "/usr/bin:/mnt/ab", "OTHER", "/mnt/a"), environment);
    }

    @Test
    void aLauncherThatCannotBeRunCountsAsAFailedStart() throws IOException, InterruptedException {
        Path launcher = Files.createSymbolicLink(directory.resolve("launcher"), Path.of("/bin/sh"));
        List<String> arguments = List.of("-c", "rm '" + launcher + "'; kill -KILL $$", "--wait");

        assertEquals(
                1,
                new Keeper(new DaemonCommand(launcher.toString(), "", arguments), TimeSource.SYSTEM, Duration.ZERO)
                        .run());
    }

    @Test
    void aDaemonThatKeepsDyingIsGivenUp() throws IOException, InterruptedException {
        assertEquals(
                "1 start" + " start1".repeat(2 * Keeper.FAILED_STARTS_MAX - 1),
                outcome(keep("kill -KILL $$", "--wait")));
    }
}
