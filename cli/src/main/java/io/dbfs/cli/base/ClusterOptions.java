package io.dbfs.cli.base;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** As {@link SystemOptions}, for commands that can be limited to one cluster. */
public final class ClusterOptions extends SystemChoice {
    @Option(names = "--cluster", order = 10, paramLabel = "NAME", description = "Limit the command to this cluster.")
    private @Nullable String cluster;

    @Parameters(paramLabel = "DIR", arity = "0..1", description = SystemOptions.DIRECTORY)
    private @Nullable Path directory;

    @Override
    @Nullable
    String cluster() {
        return cluster;
    }

    @Override
    protected @Nullable Path directory() {
        return directory;
    }
}
