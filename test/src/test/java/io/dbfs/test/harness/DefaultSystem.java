package io.dbfs.test.harness;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.tree.SnapshotAdmin;
import io.dbfs.common.security.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The system that test classes share. It is what {@code dbfs init} and {@code dbfs join} set up on three hosts: three
 * supernode processes, three nodes, TLS, scheduled snapshots, and a mount with directory leases and a keeper. It also
 * serves S3. It starts on first use and stops when the JVM exits. A test may kill its processes, but must restart them;
 * it must not change the membership or assume that the filesystem is empty.
 */
public final class DefaultSystem implements AutoCloseable {
    private final Path directory;
    private final Deployment deployment;

    private DefaultSystem() {
        try {
            directory = Scratch.create("dbfs-default");
            deployment = Deployment.startWithS3(directory);
            try (AdminClient admin = new AdminClient(
                    deployment.supernodeAddresses(),
                    Duration.ofMinutes(2),
                    deployment.security().open(Role.ADMIN))) {
                var _ = admin.snapshots().setSchedule(SnapshotAdmin.DEFAULT_SCHEDULE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the running system. Do not close it. */
    public static Deployment get() {
        return SharedResources.of(DefaultSystem.class, DefaultSystem.class, DefaultSystem::new).deployment;
    }

    /** Creates an empty directory for one test in the system's mount. */
    public static Path newDirectory() throws IOException {
        Path created = Files.createTempDirectory(get().mount(), "test");
        Shell.run(created, "chmod 0755 .");
        return created;
    }

    /** Returns the path at which another mount of this system shows a directory from {@link #newDirectory}. */
    public static Path seenBy(MountProcess other, Path directory) {
        return other.path().resolve(directory.getFileName());
    }

    @Override
    public void close() {
        deployment.close();
        Scratch.remove(directory);
    }
}
