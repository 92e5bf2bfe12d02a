package io.dbfs.server.encryption;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DisksTest {
    @TempDir
    Path blocks;

    private void map(Path device, String uuid) throws IOException {
        Files.writeString(Files.createDirectories(device.resolve("dm")).resolve("uuid"), uuid + "\n");
    }

    @Test
    void aVolumeIsEncryptedIfAllDevicesBelowItAre() throws IOException {
        Path volume = blocks.resolve(Disks.number(blocks));
        Disks disks = new Disks(blocks);
        map(volume, "LVM-1");
        assertFalse(disks.isEncrypted(blocks));
        map(volume.resolve("slaves/dm-1"), "CRYPT-LUKS2-1");
        assertTrue(disks.isEncrypted(blocks.resolve("not/yet")));
        assertFalse(disks.exposes(blocks.resolve("key"), blocks));
        map(volume.resolve("slaves/dm-2"), "CRYPT-INTEGRITY-2");
        assertFalse(disks.isEncrypted(blocks));
        assertTrue(disks.exposes(blocks.resolve("key"), blocks));
    }
}
