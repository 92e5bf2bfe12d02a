package io.dbfs.daemon.keeper;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The command line of a mount's daemons.
 *
 * @param build the directory with the jars
 */
record DaemonCommand(String launcher, String build, List<String> arguments) {
    /** The same mount, served by another installation. */
    DaemonCommand with(String newLauncher, String newBuild) {
        return new DaemonCommand(newLauncher, newBuild, arguments);
    }

    /** Whether a mount that was lost is mounted again, which is the promise of {@code --wait}. */
    boolean remounts() {
        return arguments.contains("--wait");
    }

    /** Starts a daemon. Only the first one has the standard output, on which the caller of the mount command waits. */
    Process start(String socket, boolean isFirst) throws IOException {
        List<String> command = new ArrayList<>(List.of(launcher));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put(Keeper.SOCKET_VARIABLE, socket);
        builder.environment().put("DBFS_KEEPER_BUILD", build);
        if (!isFirst) {
            builder.environment().put(Keeper.SUCCESSOR_VARIABLE, "1");
            builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        }
        return builder.start();
    }
}
