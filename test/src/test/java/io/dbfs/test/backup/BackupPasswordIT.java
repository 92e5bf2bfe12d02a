package io.dbfs.test.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.DbfsCommand.Result;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
final class BackupPasswordIT {
    @TempDir
    private Path scratch;

    @Test
    void aGeneratedPasswordIsEncryptedOnceTheSystemHasTls() throws IOException {
        Path directory = Files.createDirectory(scratch.resolve("system"));
        try (Deployment system = Deployment.startWithoutTls(directory, 1, 1)) {
            BackupSite site = new BackupSite(system, scratch);
            String password = site.json("backup target add vault ./vault")
                    .getAsJsonObject()
                    .get("password")
                    .getAsString();
            Files.writeString(scratch.resolve("password"), password);
            assertEquals(1, site.restic("vault", "list keys").lines().count());
            assertTrue(metadataHasPassword(site, "before"));

            Result enabled = DbfsCommand.run("security", "enable", "--config", directory.toString());
            assertEquals(0, enabled.status(), enabled::toString);
            for (ServerProcess server : system.servers()) {
                server.stop();
                server.start();
            }
            Await.until(
                    "TLS is enabled",
                    Duration.ofMinutes(2),
                    () -> site.start("security status").await().out().contains("Certificates: optional"));
            system.awaitHealthy();
            assertEquals(List.of(), site.backups("vault"));
            assertFalse(metadataHasPassword(site, "after"));
        }
    }

    private boolean metadataHasPassword(BackupSite site, String backup) throws IOException {
        Result created =
                site.start("backup create " + backup + " --keep-snapshot 0").await();
        assertEquals(0, created.status(), created::toString);
        Shell.run(scratch, "find " + backup + " -type f -exec gzip -cdf {} + > records");
        return Files.readString(scratch.resolve("records"), StandardCharsets.ISO_8859_1)
                .contains(Files.readString(scratch.resolve("password")));
    }
}
