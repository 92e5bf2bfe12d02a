package io.dbfs.daemon.keeper;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The command line of a mount's daemons.
 *
 * @param build the directory with the jars
 */
record DaemonCommand(String launcher, String build, List<String> arguments) {
    private static final String HOST_KEEPER = "--host-keeper";

    /** Returns the command that serves the same mount from another installation. */
    DaemonCommand with(String newLauncher, String newBuild) {
        return new DaemonCommand(newLauncher, newBuild, arguments);
    }

    /** Whether a mount that was lost is mounted again, which is the promise of {@code --wait}. */
    boolean remounts() {
        return arguments.contains("--wait");
    }

    /** The socket of the {@link HostKeeper}. */
    Optional<Path> hostKeeper() {
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i).startsWith(HOST_KEEPER + "=")) {
                return Optional.of(Path.of(arguments.get(i).substring(HOST_KEEPER.length() + 1)));
            }
            if (arguments.get(i).equals(HOST_KEEPER) && i + 1 < arguments.size()) {
                return Optional.of(Path.of(arguments.get(i + 1)));
            }
        }
        return Optional.empty();
    }

    /**
     * Starts a daemon. Only the first one has the standard output, on which the caller of the mount command waits.
     *
     * @param mountPoint of the mount that it takes over, or empty
     */
    Process start(String socket, boolean isFirst, String mountPoint) throws IOException {
        List<String> command = new ArrayList<>(List.of(launcher));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put(Keeper.SOCKET_VARIABLE, socket);
        builder.environment().put("DBFS_KEEPER_BUILD", build);
        if (!isFirst) {
            builder.environment().put(Keeper.SUCCESSOR_VARIABLE, "1");
            builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        }
        if (!mountPoint.isEmpty()) {
            avoid(mountPoint, builder.environment());
        }
        // Java cannot start in a directory that has been deleted.
        if (Files.readSymbolicLink(Path.of("/proc/self/cwd")).toString().endsWith(" (deleted)")) {
            builder.directory(new File("/"));
        }
        return builder.start();
    }

    /** Removes the directories in a mount from an environment. A daemon that accessed them during its start would wait for itself. */
    static void avoid(String mountPoint, Map<String, String> environment) {
        // The shell finds its directory without them, even if symbolic links hide that they lead into the mount.
        environment.remove("PWD");
        environment.remove("OLDPWD");
        for (String name : List.of("PATH", "LD_LIBRARY_PATH", "TMPDIR")) {
            List<String> outside =
                    new ArrayList<>(List.of(environment.getOrDefault(name, "").split(":")));
            if (outside.removeIf(directory -> (directory + "/").startsWith(mountPoint + "/"))) {
                environment.compute(name, (key, before) -> outside.isEmpty() ? null : String.join(":", outside));
            }
        }
    }
}
