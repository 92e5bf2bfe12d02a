package io.dbfs.fuse.kernel;

import io.dbfs.fuse.MountTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kernel's read-ahead window. It is limited to 128 KiB per mount by default, whatever is negotiated in the protocol. Root can
 * raise the limit; sequential reads then arrive as requests of 1 MiB, one of which is served while the program uses the previous
 * one.
 */
public final class KernelReadAhead {
    private static final Logger LOG = LoggerFactory.getLogger(KernelReadAhead.class);
    private static final Path DEVICES = Path.of("/sys/class/bdi");
    private static final int KIB = (2 * RequestMemory.MAX_DATA_BYTES) >> 10;

    private KernelReadAhead() {}

    /** Raises the limit of a mount, if permitted. */
    public static void raise(Path directory) {
        MountTable.read().deviceAt(directory).ifPresent(device -> {
            try {
                Files.writeString(
                        DEVICES.resolve(device).resolve("read_ahead_kb"), String.valueOf(KIB), StandardCharsets.UTF_8);
            } catch (IOException e) {
                LOG.info("mount {}: read-ahead stays at the kernel's default ({})", directory, e.getMessage());
            }
        });
    }
}
