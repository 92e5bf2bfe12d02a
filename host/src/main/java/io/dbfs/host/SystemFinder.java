package io.dbfs.host;

import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.mount.MountPoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the system that this host has joined or mounted. */
public final class SystemFinder {
    private SystemFinder() {}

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

    /**
     * Returns the supernodes of the system whose mounts contain these paths. Empty if none of the paths is inside a mount of this user.
     *
     * @param paths as on a command line: absolute, or relative to the working directory
     * @throws CommandFailure if the paths are in different systems
     */
    public static Optional<List<String>> supernodesOfPaths(List<String> paths) {
        List<Run> mounts = new ArrayList<>();
        try {
            for (Path mountPoint : mountPointsOf(paths)) {
                RunDirectory.ofThisUser().find(mountPoint).ifPresent(mounts::add);
            }
        } catch (IOException e) {
            throw CommandFailure.failed("cannot list the running mounts: " + e.getMessage());
        }
        for (Run other : mounts) {
            if (Collections.disjoint(mounts.get(0).supernodes(), other.supernodes())) {
                throw CommandFailure.usage("the paths are in different systems, which are mounted at "
                        + mounts.get(0).mountPoint() + " and " + other.mountPoint() + " (expected: one system)");
            }
        }
        return mounts.stream().findFirst().map(Run::supernodes);
    }

    /** A bind mount is replaced by its original, which the daemon has recorded. */
    private static List<Path> mountPointsOf(List<String> paths) {
        if (paths.isEmpty()) {
            return List.of();
        }
        MountTable table = MountTable.read();
        return paths.stream()
                .filter(path -> !path.isEmpty())
                .flatMap(path -> table.mountPointOf(LocalPaths.of(path).normalize()).stream())
                .distinct()
                .filter(mountPoint -> table.typeAt(mountPoint).equals(Optional.of(MountPoints.DBFS)))
                .flatMap(mountPoint -> table.rootMountOf(mountPoint).stream())
                .toList();
    }

    /** Returns whether these supernodes belong to the system that this host has joined. */
    public static boolean isJoined(List<String> supernodes) {
        return !Collections.disjoint(HostSettings.current().supernodes(), supernodes);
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
