package io.dbfs.setup;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.config.ConfigException;
import io.dbfs.daemon.MountPlan;
import io.dbfs.daemon.PersistentMountRecord;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.User;
import io.dbfs.fuse.MountException;
import io.dbfs.fuse.mount.MountPointLock;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.host.ServerUnit;
import io.dbfs.host.Stopper;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Implements {@code dbfs umount --persistent}. Every step is idempotent, so an interrupted removal can be repeated. */
public final class PersistentMountRemoval {
    private static final Path ENABLED_UNITS = Path.of("/etc/systemd/system/multi-user.target.wants");
    private static final String UNIT_PREFIX = "dbfs-mount@";
    private static final String UNIT_SUFFIX = ".service";

    private PersistentMountRemoval() {}

    /** Unmounts a directory, and removes everything that would bring the mount back. Nothing changes if the mount is in use. */
    public static void run(Path directory, Stopper.Mode mode, PrintWriter out) throws IOException {
        Path mountPoint = MountPoints.locate(directory);
        Fstab fstab = Fstab.read(HostFstab.FILE);
        boolean listed = !fstab.without(mountPoint).equals(fstab);
        List<ServerUnit> units = unitsOf(mountPoint);
        if (listed || !units.isEmpty()) {
            HostFstab.requireRoot();
        }
        for (ServerUnit unit : units) {
            if (mode == Stopper.Mode.SAFE
                    && isMounted(mountPoint)
                    && MountPoints.probe(mountPoint) != MountPoints.State.DEAD) {
                Stopper.requireUnused(mountPoint);
                Stopper.requireSynced(mountPoint, out::println);
            }
            unit.disable();
            out.println(mountPoint + ": disabled " + unit.name());
        }
        boolean mounted = isMounted(mountPoint);
        if (mounted) {
            Stopper.stop(mountPoint, Run.MOUNT, mode, out);
        }
        if (listed) {
            HostFstab.change(current -> current.without(mountPoint));
            ServerUnit.reloadAll();
            out.println(mountPoint + ": removed from " + HostFstab.FILE);
        }
        boolean unlocked =
                User.isRoot() && MountPoints.typeAt(mountPoint).isEmpty() && MountPointLock.unlock(mountPoint);
        if (unlocked) {
            out.println(mountPoint + ": the directory is writable again");
        }
        Optional<PersistentMountRecord> record = PersistentMountRecord.find(mountPoint);
        if (record.isPresent()) {
            forget(mountPoint, record.get(), out);
        } else if (!mounted && !listed && !unlocked && units.isEmpty()) {
            out.println(mountPoint + ": has no persistent mount");
        }
    }

    private static boolean isMounted(Path mountPoint) {
        return MountPoints.typeAt(mountPoint).equals(Optional.of(MountPoints.DBFS));
    }

    private static void forget(Path mountPoint, PersistentMountRecord record, PrintWriter out) throws IOException {
        try {
            record.setExpected(false);
        } catch (FsException | IOException e) {
            boolean untracked = e instanceof FsException refusal
                    && (refusal.errno() == Errno.ENOENT || refusal.errno() == Errno.EOPNOTSUPP);
            if (!untracked) {
                out.println(mountPoint + ": the supernode was not notified (" + e.getMessage()
                        + "); if it reports the mount as missing, run: dbfs health forget " + record.host() + ":"
                        + mountPoint);
            }
        }
        record.delete();
    }

    /** Returns the enabled {@code dbfs-mount@} units of a mount point. */
    static List<ServerUnit> unitsOf(Path mountPoint) throws IOException {
        List<ServerUnit> units = new ArrayList<>();
        if (HostFstab.hasSystemd() && Files.isDirectory(ENABLED_UNITS)) {
            try (DirectoryStream<Path> links =
                    Files.newDirectoryStream(ENABLED_UNITS, UNIT_PREFIX + "*" + UNIT_SUFFIX)) {
                for (Path link : links) {
                    String name = link.getFileName().toString();
                    String instance = name.substring(UNIT_PREFIX.length(), name.length() - UNIT_SUFFIX.length());
                    if (mounts(ServerUnit.CONFIGURATION.resolve(instance + ".yaml"), mountPoint)) {
                        units.add(new ServerUnit(name));
                    }
                }
            }
        }
        return units;
    }

    private static boolean mounts(Path file, Path mountPoint) {
        try {
            return MountPlan.mountPointOf(file).equals(mountPoint);
        } catch (ConfigException | MountException invalid) {
            // A unit with such a file cannot mount anything.
            return false;
        }
    }
}
