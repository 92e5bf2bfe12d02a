package io.dbfs.test.bench.side;

import io.dbfs.test.bench.workload.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The directories of one run. They go, and what runs in them ends, also when the run is interrupted. */
public final class Workspace implements AutoCloseable {
    private final Path home;
    private final Path local;
    private final Optional<Path> mounted;
    private final Thread atExit = new Thread(this::clearAtExit, "bench-clean-up");
    private final List<Deployment> running = new ArrayList<>();
    private boolean cleared;

    private Workspace(Path home, Path local, Optional<Path> mounted) {
        this.home = home;
        this.local = local;
        this.mounted = mounted;
    }

    /**
     * Makes the directories.
     *
     * @param data where they are made; empty: where temporary files are
     * @param mount a mounted directory, in which a directory to work in is made as well
     */
    public static Workspace create(Optional<Path> data, Optional<Path> mount) throws IOException {
        Optional<Path> mounted = Optional.empty();
        if (mount.isPresent()) {
            mounted = Optional.of(Files.createTempDirectory(mount.get().toAbsolutePath(), "bench-"));
        }
        Path home = data.isPresent()
                ? Files.createTempDirectory(data.get().toAbsolutePath(), "dbfs-bench-")
                : Files.createTempDirectory("dbfs-bench-");
        Workspace workspace = new Workspace(home, Files.createDirectory(home.resolve("local")), mounted);
        Runtime.getRuntime().addShutdownHook(workspace.atExit);
        return workspace;
    }

    public Path home() {
        return home;
    }

    /** The local side's directory. */
    public Path local() {
        return local;
    }

    /** The directory to work in on the mount that was given. */
    public Path mounted() {
        return mounted.orElseThrow();
    }

    /** Has this stopped before the directories go. */
    public synchronized void closeFirst(Deployment deployment) {
        running.add(deployment);
    }

    private synchronized void clear() throws IOException {
        if (cleared) {
            return;
        }
        cleared = true;
        for (Deployment deployment : running) {
            deployment.close();
        }
        if (mounted.isPresent()) {
            Trees.empty(mounted.get());
            Files.delete(mounted.get());
        }
        Trees.empty(home);
        Files.delete(home);
    }

    private void clearAtExit() {
        try {
            clear();
        } catch (IOException | AssertionError e) {
            System.err.println("bench: left behind: " + home + ": " + e);
        }
    }

    @Override
    public void close() throws IOException {
        clear();
    }
}
