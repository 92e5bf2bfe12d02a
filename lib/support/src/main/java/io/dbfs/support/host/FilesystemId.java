package io.dbfs.support.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies the filesystem that holds a directory, so that nodes on the same filesystem can be recognized: the kernel's boot id
 * and the device number.
 */
public final class FilesystemId {
    private static final Logger LOG = LoggerFactory.getLogger(FilesystemId.class);
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private FilesystemId() {}

    /** The same text for all directories of a filesystem until the host reboots; empty if it cannot be determined. */
    public static String of(Path directory) {
        try {
            return Files.readString(BOOT_ID).strip() + ":" + Files.getAttribute(directory, "unix:dev");
        } catch (IOException | UnsupportedOperationException e) {
            LOG.info(
                    "cannot identify the filesystem of {}: {}; its free space counts as not shared",
                    directory,
                    e.toString());
            return "";
        }
    }
}
