package io.dbfs.server.encryption;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.DataDirectory;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.common.security.SecretBox;
import io.dbfs.natives.Fscrypt;
import io.dbfs.proto.DirectoryKeys;
import io.dbfs.proto.ReportDirectoryReply;
import io.dbfs.test.disk.PowerCuts;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulated disk does not support fscrypt, so these tests do not pass the directory key to the kernel. */
@Tag("slow")
final class KeyPowerLossTest {
    private static final String DATA = "lib/data";

    @TempDir
    Path directory;

    @Test
    void theKeyFileUnlocksTheDirectoryThroughoutARotation() throws IOException {
        byte[] secret = SecretBox.random(Fscrypt.KEY_BYTES);
        RecoveryKey recovery = RecoveryKey.create();
        try (PowerCuts<Integer> cuts = new PowerCuts<>(directory)) {
            cuts.acknowledge(0);
            Path data = cuts.root().resolve(DATA);
            PrivateDirectory.prepare(data);
            try (FileChannel lock = DataDirectory.lock(data)) {
                Vault vault = new Vault(data, lock, secret, DirectoryKeys.getDefaultInstance());
                vault.wrap(key(cuts.root()).ensureKeys().get(0));
                for (int generation = 1; generation <= 3; generation++) {
                    key(cuts.root())
                            .follow(
                                    vault,
                                    ReportDirectoryReply.newBuilder()
                                            .setGeneration(generation)
                                            .setRecoveryKey(recovery.publicKey())
                                            .build());
                    cuts.acknowledge(generation);
                }
            }
            cuts.verify((image, generation, next) -> {
                if (generation > 0 || Vault.isAt(image.resolve(DATA))) {
                    DirectoryKeys stored = Vault.keysOf(image.resolve(DATA));
                    assertArrayEquals(
                            secret, Vault.unwrap(stored, key(image).keys()).orElseThrow());
                    assertTrue(stored.getGeneration() >= generation);
                    if (generation > 0) {
                        assertArrayEquals(
                                secret,
                                Vault.unwrap(stored.getRecovery(), recovery).orElseThrow());
                    }
                }
            });
        }
    }

    @Test
    void aKeyFileThatAnAdministratorWroteIsDurableBeforeItIsUsed() throws IOException {
        try (PowerCuts<String> cuts = new PowerCuts<>(directory)) {
            String line = "0123456789abcdef".repeat(4);
            Path file = Files.writeString(
                    Files.createDirectory(cuts.root().resolve("keys")).resolve("key"), line);
            assertEquals(
                    1,
                    new LocalKey(LocalKey.Kind.FILE, file.toString())
                            .ensureKeys()
                            .size());
            cuts.acknowledge(line);
            cuts.verify((image, key, next) -> assertEquals(key, Files.readString(image.resolve("keys/key"))));
        }
    }

    @Test
    void anInterruptedConversionContinuesWithAllFiles() throws IOException {
        List<String> names = List.of(DataDirectory.IDENTITY_FILE, "NODE", "chunks/0/a", "chunks/0/b", "raft/log/c");
        try (PowerCuts<Boolean> cuts = new PowerCuts<>(directory)) {
            Path data = cuts.root().resolve(DATA);
            for (String name : names) {
                PrivateDirectory.prepareFor(data.resolve(name));
                DurableFiles.write(data.resolve(name), name);
            }
            PrivateDirectory.prepare(data.resolve(Vault.CONTENTS));
            cuts.acknowledge(false);
            new Conversion(data, () -> false).run();
            cuts.acknowledge(true);
            cuts.verify((image, converted, next) -> {
                Path found = image.resolve(DATA);
                if (!converted) {
                    new Conversion(found, () -> false).run();
                }
                for (String name : names) {
                    assertEquals(
                            name, Files.readString(found.resolve(Vault.CONTENTS).resolve(name)));
                    assertEquals(name.equals(DataDirectory.IDENTITY_FILE), Files.exists(found.resolve(name)), name);
                }
            });
        }
    }

    private static LocalKey key(Path root) {
        return new LocalKey(
                LocalKey.Kind.MANAGED_FILE,
                root.resolve("etc/keys/supernode.key").toString());
    }
}
