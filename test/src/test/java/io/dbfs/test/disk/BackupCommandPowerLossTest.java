package io.dbfs.test.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class BackupCommandPowerLossTest {
    @Test
    void aBackupIsCompleteOnceItHasItsName(@TempDir Path directory) throws IOException {
        Deployment system = DefaultSystem.get();
        try (PowerCuts<Boolean> cuts = new PowerCuts<>(directory)) {
            cuts.acknowledge(false);
            backup(
                    system,
                    "create",
                    Files.createDirectory(cuts.root().resolve("backups")).resolve("first"));
            cuts.acknowledge(true);
            cuts.verify((image, created, next) -> {
                Path backup = image.resolve("backups/first");
                if (created || Files.exists(backup)) {
                    backup(system, "verify", backup);
                }
            });
        }
    }

    private static void backup(Deployment system, String command, Path backup) {
        DbfsCommand.Result result = system.dbfs("backup", command, backup.toString());
        assertEquals(0, result.status(), result::err);
    }
}
