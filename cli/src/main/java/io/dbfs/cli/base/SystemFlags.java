package io.dbfs.cli.base;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A {@link SystemChoice} for commands that have more than one parameter of their own. */
public class SystemFlags extends SystemChoice {
    /** Accepted for existing scripts. */
    @Option(names = "--cluster", hidden = true, paramLabel = "NAME")
    private @Nullable String cluster;

    @Override
    @Nullable
    String cluster() {
        return cluster;
    }
}
