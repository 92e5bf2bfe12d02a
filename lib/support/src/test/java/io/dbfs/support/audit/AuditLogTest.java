package io.dbfs.support.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.DataDirectory;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.support.audit.AuditLog.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
    private static final Source ADMIN = new Source(new PeerIdentity("s", Role.ADMIN, "alice"), "10.0.0.3:4711");
    private static final Source STRANGER = new Source(null, null);

    @TempDir
    private Path directory;

    private Instant now = Instant.EPOCH;

    private AuditLog open(long bytesMax) {
        return new AuditLog(Optional.of(directory.resolve("audit.log")), bytesMax, () -> now);
    }

    private List<String> lines(String name) throws IOException {
        return Files.readAllLines(directory.resolve(name));
    }

    @Test
    void aLineSaysWhoFromWhereWhatAndHowItEnded() throws IOException {
        try (AuditLog log = open(AuditLog.DEFAULT_BYTES_MAX)) {
            log.add(ADMIN, "revoke", "node/\"\n", "done");
            log.add(STRANGER, "join", "node/a", "x".repeat(10_000));
        }
        assertEquals(
                "{\"time\":\"1970-01-01T00:00:00Z\",\"action\":\"revoke\",\"by\":\"admin/alice\",\"from\":\"10.0.0.3:4711\","
                        + "\"subject\":\"node/\\\"\\n\",\"outcome\":\"done\"}",
                lines("audit.log").get(0));
        assertEquals(2, lines("audit.log").size());
        assertTrue(lines("audit.log").get(1).length() < 1000);
        assertEquals("rw-------", mode(directory.resolve("audit.log")));
        assertEquals("rwx------", mode(directory));
    }

    @Test
    void earlierFilesAreKeptAndTheOldestIsDropped() throws IOException {
        try (AuditLog log = open(1)) {
            for (int i = 0; i < 12; i++) {
                log.add(ADMIN, "revoke", "node/" + i, "done");
            }
        }
        assertTrue(lines("audit.log").get(0).contains("node/11"));
        assertTrue(lines("audit.log.1").get(0).contains("node/10"));
        assertTrue(lines("audit.log.9").get(0).contains("node/2"));
        assertFalse(Files.exists(directory.resolve("audit.log.10")));
    }

    @Test
    void strangersCannotPushTheOthersOut() throws IOException {
        try (AuditLog log = open(AuditLog.DEFAULT_BYTES_MAX)) {
            for (int i = 0; i < 2 * AuditLog.ANONYMOUS_PER_MINUTE; i++) {
                log.add(STRANGER, "join", "node/a", "refused");
            }
            log.add(ADMIN, "revoke", "node/a", "refused");
            log.add(STRANGER, "join", "node/b", "done");
            now = now.plusSeconds(60);
            log.add(STRANGER, "join", "node/a", "refused");
        }
        assertEquals(AuditLog.ANONYMOUS_PER_MINUTE + 3, lines("audit.log").size());
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void aCallerThatTriesAgainHasOneLineInAnInterval() throws IOException {
        Duration interval = Duration.ofMinutes(1);
        try (AuditLog log = open(AuditLog.DEFAULT_BYTES_MAX)) {
            for (int i = 0; i < 10; i++) {
                Source otherPort = new Source(ADMIN.by(), "10.0.0.3:" + i);
                log.addOnce(interval, otherPort, "call", "Names/Execute", "refused");
            }
            log.addOnce(interval, ADMIN, "call", "Names/Lookup", "refused");
            now = now.plusSeconds(60);
            log.addOnce(interval, ADMIN, "call", "Names/Execute", "refused");
        }
        assertEquals(3, lines("audit.log").size());
    }

    @Test
    void nothingIsWrittenUnderneathAnUnmountedDisk() throws IOException {
        try (AuditLog log = AuditLog.inDataDirectory(directory, () -> now)) {
            log.add(ADMIN, "drain", "node/a", "done");
        }
        assertFalse(Files.exists(directory.resolve(AuditLog.FILE)));

        Files.createFile(directory.resolve(DataDirectory.LOCK_FILE));
        try (AuditLog log = AuditLog.inDataDirectory(directory, () -> now)) {
            log.add(ADMIN, "drain", "node/a", "done");
        }
        assertEquals(1, lines(AuditLog.FILE).size());
    }
}
