package io.dbfs.cli.monitor;

import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.setup.diagnostics.DirectoryBenchmark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs bench}. */
@Command(
        name = "bench",
        description = {
            "Benchmarks a directory and compares it with a local disk.",
            "The benchmark uses one thread. It alternates between the two directories, reports the"
                    + " median of all rounds, and deletes its files afterwards."
        },
        footer = "dbfs bench /mnt/dbfs --size 1GiB")
final class BenchCommand extends BaseCommand {
    private static final long BLOCKS_MAX = 1 << 20;
    private static final int FILES_MAX = 1_000_000;
    private static final int ROUNDS_MAX = 100;

    @Parameters(paramLabel = "DIR", description = "The directory to benchmark, such as /mnt/dbfs.")
    private Path directory;

    @Option(
            names = "--local",
            paramLabel = "DIR",
            defaultValue = "/var/tmp",
            description = "A directory on a local disk, for comparison (default: ${DEFAULT-VALUE}).")
    private Path local;

    @Option(
            names = "--size",
            paramLabel = "SIZE",
            defaultValue = "128MiB",
            description = "The size of the large file (default: ${DEFAULT-VALUE}).")
    private String size;

    @Option(
            names = "--files",
            paramLabel = "N",
            defaultValue = "300",
            description = "The number of small files (default: ${DEFAULT-VALUE}).")
    private int files;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "The number of rounds (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Mixin
    private Output.Document output;

    @Override
    protected void run() throws IOException {
        int blocks = blocks();
        ArgumentChecks.requireRange("--files", files, 1, FILES_MAX);
        ArgumentChecks.requireRange("--rounds", rounds, 1, ROUNDS_MAX);
        List<DirectoryBenchmark.Comparison> results =
                new DirectoryBenchmark(blocks, files, rounds).compare(directory, local, progress());
        output.print(results, table(results));
    }

    /** Returns the size of the large file in MiB. */
    private int blocks() {
        return Quantities.bytes(size)
                .map(bytes -> bytes >> 20)
                .filter(blocks -> blocks >= 1 && blocks <= BLOCKS_MAX)
                .orElseThrow(() -> CommandFailure.usage("--size: " + size + " (expected: 1MiB to 1TiB)"))
                .intValue();
    }

    private AlignedTable table(List<DirectoryBenchmark.Comparison> results) {
        AlignedTable table = new AlignedTable("", directory, local);
        results.forEach(one -> table.row(one.figure(), text(one.measured()), text(one.local())));
        return table;
    }

    private static String text(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.0f", value);
    }
}
