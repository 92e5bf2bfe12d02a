package io.dbfs.fuse.mount;

import io.dbfs.common.Errno;
import io.dbfs.fuse.libfuse.LibC;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps programs out of the directory underneath a mount while the mount is absent. Mode 000 stops ordinary users, and the immutable
 * attribute stops root from writing. Both survive a reboot.
 */
public final class MountPointLock {
    private static final Logger LOG = LoggerFactory.getLogger(MountPointLock.class);

    private MountPointLock() {}

    /** Locks a directory as far as its filesystem allows. Only root can mount on a locked directory, so other users lock nothing. */
    static void lock(Path directory) {
        // A directory with a mount of its own, such as an automount point, is not the one underneath.
        if (!LibC.isRoot() || MountPoints.typeAt(directory).isPresent()) {
            return;
        }
        try {
            if (!isLocked(directory)) {
                Files.setPosixFilePermissions(directory, Set.of());
            }
        } catch (IOException e) {
            LOG.warn("mount point {} stays accessible while it is unmounted: {}", directory, e.getMessage());
            return;
        }
        int result = LibC.setImmutable(directory.toString(), true);
        if (result != 0) {
            LOG.warn(
                    "mount point {} cannot be made immutable ({}), so root can write to it while it is unmounted",
                    directory,
                    Errno.ofCode(-result).map(Errno::name).orElse("errno " + -result));
        }
    }

    /** Makes a locked directory an ordinary one with mode 755, and returns whether it was locked. It must be unmounted. */
    public static boolean unlock(Path directory) throws IOException {
        if (!Files.isDirectory(directory) || !isLocked(directory)) {
            return false;
        }
        // This fails on a filesystem without the attribute. If the attribute stays set, the next call reports that.
        var _ = LibC.setImmutable(directory.toString(), false);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        return true;
    }

    private static boolean isLocked(Path directory) throws IOException {
        return Files.getPosixFilePermissions(directory).isEmpty();
    }
}
