package io.dbfs.setup;

import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.process.User;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.UnaryOperator;

/** This host's {@code /etc/fstab}, and the systemd units that are generated from it. */
final class HostFstab {
    static final Path FILE = Path.of("/etc/fstab");

    private static final Path LOCK = Path.of("/run/dbfs-fstab.lock");

    private HostFstab() {}

    static boolean hasSystemd() {
        return Files.exists(Path.of("/run/systemd/system"));
    }

    static void requireRoot() {
        if (!User.isRoot()) {
            throw CommandFailure.failed(
                    "--persistent changes " + FILE + ", which requires root; run the command with sudo");
        }
    }

    /** Changes the file under a lock, and returns whether it differs now. */
    static boolean change(UnaryOperator<Fstab> change) throws IOException {
        requireRoot();
        try (FileChannel file = FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // Closing the file releases the lock.
            var _ = file.lock();
            Fstab before = Fstab.read(FILE);
            Fstab after = change.apply(before);
            if (!after.equals(before)) {
                after.write(FILE);
            }
            return !after.equals(before);
        }
    }
}
