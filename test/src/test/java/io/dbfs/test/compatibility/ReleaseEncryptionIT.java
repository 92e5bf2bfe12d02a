package io.dbfs.test.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.compatibility.ReleaseFixture.Mounted;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the ext4 image on which a release has encrypted the data directories of a supernode process and a storage node. */
@Timeout(300)
@EnabledIf(value = "io.dbfs.daemon.process.User#isRoot", disabledReason = "not root: the disk image cannot be mounted")
final class ReleaseEncryptionIT {
    @TempDir
    Path scratch;

    static List<String> releases() throws IOException {
        return ReleaseFixture.namesWith("encrypted.tar.gz");
    }

    private ReleaseFixture attach(String release) throws IOException {
        ReleaseFixture fixture = ReleaseFixture.unpack(release, "encrypted", scratch);
        Files.writeString(scratch.resolve("recovery-key"), fixture.expected("recovery-key"));
        Shell.run(scratch, "mkdir data && mount -o loop disk.image data");
        for (String server : List.of("supernode", "disk1")) {
            assertTrue(Files.isDirectory(scratch.resolve("data/" + server + "/encrypted")), server);
            assertFalse(Files.exists(scratch.resolve("data/" + server + "/encrypted/IDENTITY")), server + " is locked");
        }
        return fixture;
    }

    @AfterEach
    void detach() {
        Shell.run(scratch, "! mountpoint -q data || umount --lazy data");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void encryptedDirectoriesAreUnlockedBeforeAndAfterTheUpgradeIsFinalized(String release) throws IOException {
        ReleaseFixture fixture = attach(release);
        assertEquals(
                "",
                Shell.run(scratch, "tar -cS disk.image backup | { grep -aoE 'secret-(name|small|large)' || true; }"));
        try (StoredSystem system = new StoredSystem(fixture)) {
            assertOpens(system);
            system.admin("encryption rotate");
            system.finalizeUpgrade();
        }
        try (StoredSystem system = new StoredSystem(fixture)) {
            assertOpens(system);
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theRecoveryKeyOpensTheBackupAndReplacesALostKey(String release) throws IOException {
        try (StoredSystem system = new StoredSystem(attach(release))) {
            String key = " --recovery-key-file " + scratch.resolve("recovery-key");
            String verified = system.local("backup verify " + scratch.resolve("backup") + key);
            assertTrue(verified.contains("files: 2"), verified);

            Files.delete(scratch.resolve("config/security/supernode/storage.key"));
            system.local("encryption recover " + scratch.resolve("config/supernode.yaml") + key);
            assertOpens(system);
        }
    }

    private static void assertOpens(StoredSystem system) throws IOException {
        system.start();
        Await.until(
                "both servers are unlocked",
                StoredSystem.TIMEOUT,
                () -> system.admin("status").contains("Encrypted at rest: 2 of 2 servers"));
        try (Mounted mount = system.mount()) {
            mount.assertMatches("encrypted-files");
        }
    }
}
