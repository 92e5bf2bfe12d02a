package io.dbfs.backup;

import io.dbfs.backup.restic.Repository;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.daemon.process.User;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.fuse.mount.Mounts;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * A private directory with the mount point and the temporary files of one command. It is in the run directory, which is normally in
 * memory. A lock marks it as used, so the next command can remove what a killed one has left.
 */
public final class WorkDirectory implements AutoCloseable {
    private static final int COMMANDS_MAX = 64;

    private final Path path;
    private final FileChannel lock;

    private WorkDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    public static WorkDirectory acquire() throws IOException {
        removeAbandoned();
        PrivateDirectory.prepare(parent());
        for (int number = 0; number < COMMANDS_MAX; number++) {
            Optional<WorkDirectory> free = tryLock(number);
            if (free.isPresent()) {
                Files.createDirectories(free.get().mountPoint());
                return free.get();
            }
        }
        throw CommandFailure.failed(COMMANDS_MAX + " backups and restores are running on this host; try again later");
    }

    /** Removes the dead mounts and the files of killed commands. */
    public static void removeAbandoned() throws IOException {
        for (int number = 0; number < COMMANDS_MAX; number++) {
            Optional<WorkDirectory> abandoned =
                    Files.exists(parent().resolve(String.valueOf(number))) ? tryLock(number) : Optional.empty();
            if (abandoned.isPresent()) {
                abandoned.get().close();
            }
        }
    }

    private static Path parent() {
        return User.runDirectory().resolve("backup");
    }

    private static Optional<WorkDirectory> tryLock(int number) throws IOException {
        FileChannel lock = FileChannel.open(
                parent().resolve(number + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            lock.close();
            return Optional.empty();
        }
        return Optional.of(new WorkDirectory(parent().toRealPath().resolve(String.valueOf(number)), lock));
    }

    public Path mountPoint() {
        return path.resolve(Repository.TOP);
    }

    public Path manifest() {
        return path.resolve("manifest.json");
    }

    /** Nothing is deleted recursively, because the mount point may still lead to the files of the system. */
    @Override
    public void close() throws IOException {
        try (lock) {
            if (MountPoints.typeAt(mountPoint()).isPresent()) {
                Mounts.unmount(mountPoint(), /* lazily= */ true);
            }
            for (Path file : List.of(manifest(), mountPoint(), path)) {
                Files.deleteIfExists(file);
            }
        }
    }
}
