package io.dbfs.support.host;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BlockDeviceTest {
    @TempDir
    private Path sysfs;

    private Path device(String name, int rotational) throws IOException {
        Files.writeString(
                Files.createDirectories(sysfs.resolve(name + "/queue")).resolve("rotational"), rotational + "\n");
        return sysfs.resolve(name);
    }

    @Test
    void onlyPhysicalDisksDecideWhetherADeviceRotates() throws IOException {
        Path partition = Files.createDirectory(device("sda", 1).resolve("sda1"));
        Files.createFile(partition.resolve("partition"));
        assertTrue(new BlockDevice(partition).rotates());
        assertFalse(new BlockDevice(device("nvme0n1", 0)).rotates());

        Path mapped = device("dm-0", 1);
        Path below = Files.createDirectory(mapped.resolve("slaves"));
        Files.createSymbolicLink(below.resolve("vda"), device("vda", 1));
        assertFalse(new BlockDevice(mapped).rotates());
        Files.createSymbolicLink(below.resolve("sda1"), partition);
        assertTrue(new BlockDevice(mapped).rotates());
    }
}
