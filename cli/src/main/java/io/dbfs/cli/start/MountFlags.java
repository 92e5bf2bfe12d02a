package io.dbfs.cli.start;

import io.dbfs.common.CommandFailure;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Options of both {@code up} and {@code mount}. */
final class MountFlags {
    private static final Set<String> DAEMON = Set.of("-d", "--daemon");

    @Option(
            names = {"-d", "--daemon"},
            description = "Run in the background, and return as soon as the mount is ready.")
    private boolean daemon;

    @Option(
            names = "-o",
            paramLabel = "OPTION[,...]",
            description = {
                "Mount options: the standard ones (ro, noatime, noexec and so on), allow_other,"
                        + " `fuse=kernel|jnr`, and any mount configuration key, such as read_ahead=96MiB."
            })
    private List<String> options = List.of();

    @Option(
            names = "--keeper",
            description =
                    "Run under a keeper process, so that the mount survives a crash of its daemon and can be reloaded."
                            + " This is the default in the background and with --wait.")
    private boolean keeper;

    @Option(names = "--no-keeper", description = "Run without a keeper, so that the mount ends with its daemon.")
    private boolean noKeeper;

    /** The launcher has acted on these options. */
    void requireConsistent() {
        if (keeper && noKeeper) {
            throw CommandFailure.usage("--keeper: cannot be combined with --no-keeper");
        }
    }

    boolean refusesKeeper() {
        return noKeeper;
    }

    boolean daemon() {
        return daemon;
    }

    List<String> options() {
        return options;
    }

    /** Returns the arguments with which a command restarts itself in the background. */
    static List<String> foregroundArguments(CommandSpec command) {
        return command.root().commandLine().getParseResult().originalArgs().stream()
                .filter(argument -> !DAEMON.contains(argument))
                .toList();
    }
}
