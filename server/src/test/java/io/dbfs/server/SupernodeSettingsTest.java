package io.dbfs.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.config.ConfigException;
import io.dbfs.supernode.backup.BackupPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SupernodeSettingsTest {
    @TempDir
    Path directory;

    private Path file(String line) throws IOException {
        return Files.writeString(
                directory.resolve("supernode.yaml"), "role: supernode\naddress: a:7400\ndata: /srv/meta\n" + line);
    }

    @Test
    void aFileOfAnEarlierReleaseGetsDailyBackupsInItsDataDirectory() throws IOException {
        assertEquals(
                Optional.of(new BackupPolicy(Path.of("/srv/meta/backups"), Duration.ofDays(1), 7, Optional.empty())),
                SupernodeSettings.read(file("")).backups());
        assertEquals(Optional.empty(), Servers.separateBackups("supernode", file("")));
    }

    @Test
    void backupsCanBeMovedOrTurnedOff() throws IOException {
        assertEquals(
                Optional.of(Path.of("/srv/backups")),
                Servers.separateBackups("supernode", file("backup_directory: /srv/backups")));
        assertEquals(
                Optional.empty(), SupernodeSettings.read(file("backup: false")).backups());
    }

    @Test
    void aBackupDirectoryThatOverlapsTheDataIsRefused() throws IOException {
        for (String path : List.of("/srv", "/srv/meta", "/srv/meta/raft/backups")) {
            Path file = file("backup_directory: " + path);
            String message = assertThrows(ConfigException.class, () -> SupernodeSettings.read(file))
                    .getMessage();
            assertTrue(String.valueOf(message).contains("neither contains /srv/meta nor is inside it"), message);
        }
    }
}
