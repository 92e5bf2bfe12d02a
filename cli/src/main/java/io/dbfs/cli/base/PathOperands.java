package io.dbfs.cli.base;

import io.dbfs.host.SystemFinder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The paths in DBFS on a command line. One that is inside a mount selects the system of that mount, because its translation would name an
 * unrelated file in any other system.
 */
public final class PathOperands {
    private PathOperands() {}

    /** A command that translates paths itself instead of using {@link PathArgument}. */
    public interface Source {
        /** Returns these paths as they were given. The local paths of a copy are not among them. */
        List<String> pathOperands();
    }

    /** Returns the supernodes of the system that the paths of a parsed command select, if they select one. */
    public static Optional<List<String>> supernodes(CommandSpec command) {
        List<String> paths = new ArrayList<>();
        for (ArgSpec argument : command.args()) {
            if (Arrays.stream(argument.converters()).anyMatch(PathArgument.class::isInstance)) {
                paths.addAll(argument.originalStringValues());
            }
        }
        if (command.userObject() instanceof Source source) {
            paths.addAll(source.pathOperands());
        }
        return SystemFinder.supernodesOfPaths(paths);
    }
}
