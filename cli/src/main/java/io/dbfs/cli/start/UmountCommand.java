package io.dbfs.cli.start;

import io.dbfs.daemon.process.Run;
import io.dbfs.host.Stopper;
import io.dbfs.setup.PersistentMountRemoval;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code dbfs umount DIR}. */
@Command(
        name = "umount",
        description = "Flushes pending writes and unmounts a mount made with `dbfs mount`.",
        footer = {"dbfs umount /mnt/dbfs", "dbfs umount /mnt/dbfs --persistent"})
final class UmountCommand extends StopCommand {
    @Option(
            names = "--persistent",
            description =
                    "Also remove the mount from /etc/fstab, disable its systemd unit, and make the directory writable again.")
    private boolean persistent;

    UmountCommand() {
        super(Run.MOUNT);
    }

    @Override
    void stop(Path mountPoint, Stopper.Mode mode, PrintWriter out) throws IOException {
        if (persistent) {
            PersistentMountRemoval.run(mountPoint, mode, out);
        } else {
            super.stop(mountPoint, mode, out);
        }
    }
}
