package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.DataDirectoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskProbeTest {
    private final AtomicLong nanos = new AtomicLong();
    private final DiskProbe probe = new DiskProbe(Duration.ofNanos(10), nanos::get);

    @Test
    void anEmptyMountPointIsOutOfServiceAndStaysEmpty(@TempDir Path disk) throws IOException {
        assertThrows(DataDirectoryException.class, () -> probe.check(disk));
        assertTrue(probe.fault().orElseThrow().contains("not mounted"));
        assertArrayEquals(new String[0], disk.toFile().list());

        Files.createFile(disk.resolve("LOCK"));
        assertThrows(IOException.class, () -> probe.check(disk));
        Files.createDirectory(disk.resolve("chunks"));
        probe.check(disk);
        assertTrue(probe.inService());
    }

    @Test
    void aDiskIsOutOfServiceWhileAnAccessHangsAndAfterwards() {
        assertThrows(
                IOException.class,
                () -> probe.watch(() -> {
                    nanos.set(10);
                    assertTrue(probe.inService());
                    nanos.set(11);
                    assertEquals(Optional.of("the disk is not responding"), probe.fault());
                }));
        assertFalse(probe.inService());
    }
}
