package io.dbfs.cli.start;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.process.Run;
import io.dbfs.host.Stopper;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shared by {@code dbfs down} and {@code dbfs umount}, which stop different kinds of daemons. */
abstract class StopCommand extends BaseCommand {
    private final String kind;

    @Parameters(paramLabel = "DIR", description = "The mount point.")
    private Path directory;

    @Option(
            names = {"-f", "--force"},
            description =
                    "Unmount even if the mount is in use or the servers do not respond. Recent changes may be lost.")
    private boolean force;

    /** @param kind of {@link Run} */
    StopCommand(String kind) {
        this.kind = kind;
    }

    @Override
    protected void run() {
        try {
            stop(directory, force ? Stopper.Mode.FORCED : Stopper.Mode.SAFE, out());
        } catch (IOException e) {
            throw CommandFailure.failed(directory + ": " + e.getMessage());
        }
    }

    void stop(Path mountPoint, Stopper.Mode mode, PrintWriter out) throws IOException {
        Stopper.stop(mountPoint, kind, mode, out);
    }
}
