package io.dbfs.cli.files.copy;

import io.dbfs.cli.files.FilePrinter;
import io.dbfs.common.TimeSource;
import io.dbfs.daemon.process.CommandFailure;
import picocli.CommandLine.Option;

/** How files are copied in either direction. */
final class CopyOptions {
    private static final int JOBS_MAX = 64;

    @Option(
            names = {"-r", "--recursive"},
            description = "Copy directories recursively.")
    private boolean recursive;

    @Option(
            names = {"-j", "--jobs"},
            paramLabel = "N",
            defaultValue = "4",
            description = "The number of files to copy in parallel (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(names = "--no-clobber", description = "Skip files that already exist.")
    private boolean keepsExisting;

    @Option(
            names = {"-p", "--preserve"},
            description = "Preserve modes, modification times and, if permitted, owners, as `cp -p` does.")
    private boolean preserves;

    boolean keepsExisting() {
        return keepsExisting;
    }

    boolean preserves() {
        return preserves;
    }

    /** @throws CommandFailure unless directories are to be copied */
    void requireRecursive(Object directory) {
        if (!recursive) {
            throw CommandFailure.usage(directory + " is a directory: copy it with -r");
        }
    }

    /** Starts the workers of a command, which show the progress on a terminal. */
    ParallelCopies start(FilePrinter printer) {
        if (jobs < 1 || jobs > JOBS_MAX) {
            throw CommandFailure.usage("--jobs: " + jobs + " (expected: 1 to " + JOBS_MAX + ")");
        }
        return new ParallelCopies(jobs, printer, CopyProgress.start(printer.err(), TimeSource.SYSTEM));
    }
}
