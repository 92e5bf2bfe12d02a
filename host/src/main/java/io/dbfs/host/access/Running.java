package io.dbfs.host.access;

import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.host.service.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the system that this host has joined or mounted. */
public final class Running {
    private Running() {}

    /**
     * Returns the supernodes of the named mount. Without one, returns those of the system that this host has joined, or else of its only mount.
     *
     * @throws CommandFailure if that selects no system
     */
    public static List<String> supernodes(@Nullable Path directory) {
        List<String> joined = HostSettings.current().supernodes();
        if (directory == null && !joined.isEmpty()) {
            return joined;
        }
        try {
            return choose(directory).supernodes();
        } catch (IOException e) {
            throw CommandFailure.failed("cannot list the running mounts: " + e.getMessage());
        }
    }

    /** Returns whether a path is at or below a mount of this user. */
    public static boolean isInMount(Path path) {
        try {
            return containing(RunDirectory.ofThisUser(), path).isPresent();
        } catch (IOException e) {
            throw CommandFailure.failed("cannot list the running mounts: " + e.getMessage());
        }
    }

    private static Optional<Run> containing(RunDirectory runs, Path path) throws IOException {
        Optional<Run> exact = runs.find(path);
        Optional<Path> mountPoint = MountPoints.ofDbfs(path);
        return exact.isPresent() || mountPoint.isEmpty() ? exact : runs.find(mountPoint.get());
    }

    /**
     * The daemon of the mount that contains a directory; without one, the only daemon.
     *
     * @throws CommandFailure if it is not running, or there are several
     */
    private static Run choose(@Nullable Path directory) throws IOException {
        RunDirectory runs = RunDirectory.ofThisUser();
        if (directory != null) {
            Path located = MountPoints.locate(directory);
            return containing(runs, located)
                    .orElseThrow(() -> CommandFailure.unavailable(
                            located + ": this user has no dbfs mount there; use --supernodes HOST:PORT"));
        }
        List<Run> all = runs.all();
        if (all.isEmpty()) {
            throw CommandFailure.unavailable("this user has no dbfs running on this host; start one with: "
                    + Launcher.command() + " up DIR, or use --supernodes HOST:PORT");
        }
        if (all.stream().map(Run::supernodes).distinct().count() > 1) {
            throw CommandFailure.usage("several systems are mounted on this host; specify one of: "
                    + all.stream().map(run -> run.mountPoint().toString()).collect(Collectors.joining(", ")));
        }
        return all.get(0);
    }
}
