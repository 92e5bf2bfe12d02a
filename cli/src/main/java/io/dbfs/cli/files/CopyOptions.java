package io.dbfs.cli.files;

import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.TerminalLine;
import io.dbfs.commands.CopyRules;
import io.dbfs.commands.ParallelCopies;
import io.dbfs.common.TimeSource;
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

    CopyRules rules() {
        return new CopyRules(recursive, keepsExisting, preserves);
    }

    /** Starts the workers of a command, which show the progress on a terminal. */
    ParallelCopies start(FilePrinter printer) {
        ArgumentChecks.requireRange("--jobs", jobs, 1, JOBS_MAX);
        return new ParallelCopies(
                jobs, new CopyProgress(printer, TerminalLine.onStandardError(printer.err()), TimeSource.SYSTEM));
    }
}
