package io.dbfs.fuse.mount;

import io.dbfs.fuse.MountException;
import io.dbfs.fuse.MountOptions;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.libfuse.KilledDaemons;
import io.dbfs.fuse.libfuse.LibC;
import io.dbfs.fuse.libfuse.Unmounter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks a directory and this host before a mount. */
public final class MountPoints {
    private static final Logger LOG = LoggerFactory.getLogger(MountPoints.class);
    /** The type of a mounted DBFS. */
    public static final String DBFS = "fuse.dbfs";

    private static final Path DEVICE = Path.of("/dev/fuse");
    private static final Path FUSE_CONF = Path.of("/etc/fuse.conf");

    /** The C library's text for ENOTCONN; the JDK reports errors of stat(2) only as text. */
    private static final String NOT_CONNECTED = "Transport endpoint is not connected";

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    /** The condition of a mount. */
    public enum State {
        SERVED,
        /** Its daemon has exited or was killed, and calls fail. */
        DEAD,
        /** Calls wait, for example because a host keeper holds the mount without a daemon. */
        UNRESPONSIVE
    }

    private MountPoints() {}

    /**
     * Checks that the directory can be mounted on. Removes a dead mount of a killed process first.
     *
     * @return the directory's real path
     * @throws MountException naming the problem
     */
    public static Path prepare(Path mountPoint, MountOptions options) {
        Path directory = locate(mountPoint);
        clearDeadMount(directory);
        requireEmptyDirectory(directory);
        requirePermission(directory, options);
        return directory;
    }

    /** Removes a mount whose process has exited. Returns whether there was one. */
    public static boolean clearDeadMount(Path mountPoint) {
        Path directory = locate(mountPoint);
        var _ = abortKilledDaemons();
        Optional<String> type = MountTable.read().fuseTypeAt(directory);
        if (type.isEmpty()) {
            return false;
        }
        if (isServed(directory)) {
            throw new MountException(directory + " is mounted already (" + type.get() + ")");
        }
        Unmounter.of(directory).force();
        LOG.info("mount: cleared a dead mount at {}", directory);
        return true;
    }

    /**
     * Fails the calls that wait for daemons that were killed but cannot exit, also on mounts that were unmounted lazily. Returns
     * whether there were such daemons.
     */
    public static boolean abortKilledDaemons() {
        Set<String> devices = KilledDaemons.devices();
        devices.forEach(KilledDaemons::abort);
        return !devices.isEmpty();
    }

    /**
     * The mount point of the DBFS that a path is on. Accesses no mount.
     *
     * @param path absolute and normalized
     */
    public static Optional<Path> ofDbfs(Path path) {
        MountTable table = MountTable.read();
        return table.mountPointOf(path)
                .filter(mountPoint -> table.typeAt(mountPoint).equals(Optional.of(DBFS)));
    }

    /** The type of the filesystem mounted on a directory, such as {@link #DBFS}. Does not access the mount, which may be dead. */
    public static Optional<String> typeAt(Path located) {
        return MountTable.read().typeAt(located);
    }

    /** The uid of the user who mounted a FUSE filesystem on a directory. Does not access the mount, which may be dead. */
    public static Optional<String> userAt(Path located) {
        return MountTable.read().userAt(located);
    }

    /**
     * The path as in the mount table. Only its parent is resolved, since the last component may be a dead mount, which cannot be
     * accessed.
     *
     * @throws MountException if the parent does not exist
     */
    public static Path locate(Path mountPoint) {
        Path absolute = mountPoint.toAbsolutePath().normalize();
        Path parent = absolute.getParent();
        Path name = absolute.getFileName();
        if (parent == null || name == null) {
            throw new MountException("mount point " + mountPoint + " is the root directory");
        }
        try {
            Path direct = parent.toRealPath().resolve(name);
            // Even lstat(2) blocks on a mount whose daemon does not respond.
            return typeAt(direct).isEmpty() && Files.isSymbolicLink(direct) ? direct.toRealPath() : direct;
        } catch (NoSuchFileException e) {
            throw new MountException(missing(mountPoint), e);
        } catch (IOException e) {
            throw new MountException("mount point " + mountPoint + ": " + e.getMessage(), e);
        }
    }

    /** Determines the condition of a mount within a few seconds. */
    public static State probe(Path directory) {
        try {
            return MountCalls.within(PROBE_TIMEOUT, () -> isDead(directory) ? State.DEAD : State.SERVED)
                    .orElse(State.UNRESPONSIVE);
        } catch (IOException e) {
            throw new MountException("mount point " + directory + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns true if a mount is served, and false if it is dead.
     *
     * @throws MountException if it does not respond
     */
    public static boolean isServed(Path directory) {
        State state = probe(directory);
        if (state == State.UNRESPONSIVE) {
            throw new MountException(
                    directory + " is mounted already, but its daemon is not responding; if a host keeper"
                            + " holds it, repeat this command with `--host-keeper SOCKET`, or else run"
                            + " `dbfs umount --force`, which may lose the latest changes");
        }
        return state == State.SERVED;
    }

    /** Whether the process that served the mount has exited or was killed. Blocks while the mount does not respond. */
    public static boolean isDead(Path directory) {
        if (MountTable.read()
                .deviceAt(directory)
                .filter(device -> KilledDaemons.devices().contains(device))
                .isPresent()) {
            return true;
        }
        try {
            if (Files.readAttributes(directory, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .isDirectory()) {
                // The kernel may have answered from its cache, but it passes every open to the daemon.
                FileChannel.open(directory).close();
            }
            return false;
        } catch (FileSystemException e) {
            return NOT_CONNECTED.equals(e.getReason());
        } catch (IOException e) {
            throw new MountException("mount point " + directory + ": " + e.getMessage(), e);
        }
    }

    private static void requireEmptyDirectory(Path directory) {
        if (!isEmptyDirectory(directory)) {
            throw new MountException("mount point " + directory + " is not empty");
        }
    }

    /** @throws MountException if the path is not a readable directory */
    static boolean isEmptyDirectory(Path directory) {
        if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            throw new MountException(missing(directory));
        }
        if (!Files.isDirectory(directory)) {
            throw new MountException("mount point " + directory + " is not a directory");
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            return !entries.iterator().hasNext();
        } catch (AccessDeniedException e) {
            throw new MountException(
                    "mount point " + directory + " cannot be read by this user; use another directory, or sudo", e);
        } catch (IOException e) {
            throw new MountException("mount point " + directory + " cannot be read: " + e.getMessage(), e);
        }
    }

    static void requirePermission(Path directory, MountOptions options) {
        if (!Files.exists(DEVICE)) {
            throw new MountException(
                    DEVICE + " is missing: load the kernel's fuse module, or give the container the device");
        }
        if (!Files.isReadable(DEVICE) || !Files.isWritable(DEVICE)) {
            throw new MountException("not permitted to mount: " + DEVICE
                    + " cannot be opened (expected: root, or read and write permission on it)");
        }
        if (LibC.isRoot()) {
            return;
        }
        if (Unmounter.fusermount().isEmpty()) {
            throw new MountException("not permitted to mount: fusermount is missing (install the package fuse3)");
        }
        if (!Files.isWritable(directory)) {
            // fusermount would refuse it too, but only after everything else has been started.
            throw new MountException("mount point " + directory + ": permission denied (expected: a directory that the"
                    + " user who mounts can write to)");
        }
        if (options.allowsOthers(/* root= */ false) && !othersAllowed()) {
            throw new MountException("mount option allow_other: not permitted (expected: root, or user_allow_other in "
                    + FUSE_CONF + ")");
        }
    }

    private static boolean othersAllowed() {
        try {
            return Files.readString(FUSE_CONF, StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .anyMatch("user_allow_other"::equals);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static String missing(Path mountPoint) {
        return "mount point " + mountPoint + " does not exist; create it with: mkdir -p " + mountPoint;
    }
}
