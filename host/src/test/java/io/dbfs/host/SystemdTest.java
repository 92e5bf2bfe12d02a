package io.dbfs.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.process.Programs;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

/** {@code scripts/system-tests/systemd-test} covers a failed start with the real systemd. */
final class SystemdTest {
    private static final String UNIT = "dbfs-node@disk2.service";

    private final Systemd systemd = new Systemd(this::run, InstantSource.fixed(Instant.EPOCH));
    private String state = "inactive";
    private String journal = "";
    private boolean starts;

    private Programs.Result run(String... command) {
        if (command[0].equals("journalctl")) {
            return new Programs.Result(0, journal);
        }
        if (command[1].equals("start")) {
            state = starts ? "active" : "activating";
            return starts ? new Programs.Result(0, "") : new Programs.Result(1, "A dependency job failed.\n");
        }
        if (command[1].equals("stop")) {
            state = "inactive";
        }
        return new Programs.Result(0, state + "\n");
    }

    private void assertFailsWith(String text) {
        String message =
                assertThrows(CommandFailure.class, () -> systemd.enable(UNIT)).toString();
        assertTrue(message.contains(text), message);
    }

    @Test
    void aServiceThatStartsKeepsRunning() throws IOException {
        starts = true;
        systemd.enable(UNIT);
        assertEquals("active", state);
    }

    @Test
    void aServiceThatFailsIsStoppedAndItsOwnErrorIsShown() {
        journal = "Starting...\ndbfs: the port is in use\n" + UNIT + ": Main process exited, status=1/FAILURE\n";
        assertFailsWith("was stopped: the port is in use;");
        assertEquals("inactive", state);
    }

    @Test
    void withoutAnErrorOfTheProcessThatOfSystemdIsShown() {
        assertFailsWith("was stopped: A dependency job failed.");
        journal = "Starting...\n" + UNIT + ": Failed to set up mount namespacing\n" + UNIT + ": Main process exited\n";
        assertFailsWith("was stopped: Failed to set up mount namespacing;");
    }

    @Test
    void aServiceThatSystemdWasAlreadyRestartingIsNotStopped() {
        state = "activating";
        assertFailsWith("failed to start: ");
        assertEquals("activating", state);
    }
}
