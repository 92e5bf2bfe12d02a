package io.dbfs.cli.files;

import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Progress;
import io.dbfs.common.config.Quantities;
import io.dbfs.host.io.CacheWarmer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs warmup}. */
@Command(
        name = "warmup",
        description = {
            "Prefetches files from a mount into this host's cache.",
            "If the files do not fit in memory, those that were read first are evicted."
        },
        footer = "dbfs warmup /mnt/dbfs/models")
public final class WarmupCommand extends BaseCommand {
    private static final int THREADS_MAX = 256;

    @Parameters(paramLabel = "PATH", description = "A file or directory in a mount, such as /mnt/dbfs/models.")
    private Path path;

    @Option(
            names = {"-j", "--jobs"},
            paramLabel = "N",
            defaultValue = "16",
            description = "The number of files to read in parallel (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Mixin
    private Output.Document output;

    @Override
    protected void run() throws IOException {
        ArgumentChecks.requireRange("--jobs", jobs, 1, THREADS_MAX);
        requireMount();
        CacheWarmer.Result result;
        try (Progress.Step step = progress().start(Progress.BYTES, CacheWarmer.size(path))) {
            result = new CacheWarmer(jobs, step).run(path);
        }
        output.println(result, result.files() + " files read, " + Quantities.describeBytes(result.bytes()));
        if (result.failed() > 0) {
            throw CommandFailure.failed(path + ": " + result.failed() + " files or directories could not be read");
        }
    }

    private void requireMount() throws IOException {
        String type = Files.getFileStore(path).type();
        if (!type.contains("dbfs")) {
            throw CommandFailure.usage(
                    path + ": on a filesystem of type " + type + " (expected: a path in a dbfs mount)");
        }
    }
}
