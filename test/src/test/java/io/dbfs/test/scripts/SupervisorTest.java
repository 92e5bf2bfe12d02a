package io.dbfs.test.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.harness.Shell;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which exits of a daemon make {@code scripts/lib/supervisor.sh} start a successor. */
final class SupervisorTest {
    private static final Path LIBRARY = Path.of("../scripts/lib/supervisor.sh").toAbsolutePath();

    @TempDir
    Path directory;

    /** Supervises a shell script, and returns the supervisor's exit status and a word for each start. */
    private String supervise(String settings, String daemon) {
        Shell.Result result = Shell.tryRun(
                directory,
                Duration.ofSeconds(30),
                "set -euo pipefail; . '%s'; %s\nsupervise bash -c 'echo start${DBFS_SUCCESSOR:-} >> starts; %s'"
                        .formatted(LIBRARY, settings, daemon));
        return result.status() + " " + Shell.run(directory, "xargs < starts").strip();
    }

    @Test
    void aKilledDaemonIsReplaced() {
        assertEquals("0 start start1", supervise("", "[[ $DBFS_SUCCESSOR ]] || kill -KILL $$"));
    }

    @Test
    void aFailureOfTheFirstStartIsPassedOn() {
        assertEquals("2 start", supervise("", "exit 2"));
    }

    @Test
    void aRequestToStopReachesTheDaemon() {
        assertEquals("143 start", supervise("", "kill -TERM $PPID; exec sleep infinity"));
    }

    @Test
    void aDaemonThatKeepsDyingIsGivenUp() {
        assertEquals("1 start start1", supervise("failed_starts_max=1", "kill -KILL $$"));
    }
}
