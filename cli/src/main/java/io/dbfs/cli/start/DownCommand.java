package io.dbfs.cli.start;

import io.dbfs.daemon.process.Run;
import picocli.CommandLine.Command;

/** {@code dbfs down DIR}. */
@Command(
        name = "down",
        description = {
            "Stops a system that was started with `dbfs up`.",
            "Flushes pending writes, unmounts the filesystem and stops the servers. The data is kept."
        },
        footer = "dbfs down /mnt/dbfs")
final class DownCommand extends StopCommand {
    DownCommand() {
        super(Run.UP);
    }
}
