package io.dbfs.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StartFailuresTest {
    private static final Path DATA = Path.of("/srv/disk1");

    @Test
    void aFullDiskIsNamed() {
        assertEquals("/srv/disk1: No space left on device", messageOf(new IOException("No space left on device")));
    }

    @Test
    void whatIsNamedAlreadyIsNotNamedTwice() {
        assertEquals(
                "/srv/disk1/LOCK: Read-only file system",
                messageOf(new FileSystemException("/srv/disk1/LOCK", null, "Read-only file system")));
        assertEquals("a:7400", messageOf(new BindException("a:7400")));
    }

    private static String messageOf(IOException failure) {
        return String.valueOf(assertThrows(
                        IOException.class,
                        () -> StartFailures.naming(DATA, () -> {
                            throw failure;
                        }))
                .getMessage());
    }
}
