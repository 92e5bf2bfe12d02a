package io.dbfs.cli;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.Stopper;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.daemon.process.Run;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shared by {@code dbfs down} and {@code dbfs umount}, which stop different kinds of daemons. */
abstract class StopCommand implements Runnable {
    private final String kind;

    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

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
    public void run() {
        Logs.ofTool(common);
        try {
            stop(directory, force, spec.commandLine().getOut());
        } catch (IOException e) {
            throw CommandFailure.failed(directory + ": " + e.getMessage());
        }
    }

    void stop(Path mountPoint, boolean forced, PrintWriter out) throws IOException {
        Stopper.stop(mountPoint, kind, forced, out);
    }
}
