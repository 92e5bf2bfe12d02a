package io.dbfs.test.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One mount of a system that runs elsewhere, served by a process of its own. */
public final class MountProcess implements AutoCloseable {

    private final Path mountPoint;
    private final ServerProcess process;

    /** Prepares a mount without starting it; {@code options} as after -o. */
    MountProcess(DbfsLauncher launcher, List<String> supernodes, Path mountPoint, List<String> options, Path log) {
        List<String> arguments = new ArrayList<>(List.of("mount", String.join(",", supernodes), mountPoint.toString()));
        if (!options.isEmpty()) {
            arguments.addAll(List.of("-o", String.join(",", options)));
        }
        this.mountPoint = mountPoint;
        this.process = new ServerProcess("mount", log, () -> launcher.command(arguments));
    }

    /** Mounts on a new directory and waits until it is usable. */
    public static MountProcess start(
            DbfsLauncher launcher, List<String> supernodes, Path mountPoint, List<String> options, Path log)
            throws IOException {
        MountProcess mount = new MountProcess(launcher, supernodes, Files.createDirectories(mountPoint), options, log);
        mount.start();
        return mount;
    }

    /** Starts it, or starts it again, and waits until it is usable. */
    public void start() {
        start(List.of());
    }

    /** As {@link #start()}, but also fails as soon as one of these servers exits. */
    public void start(List<ServerProcess> servers) {
        process.start();
        process.awaitReady(this::isMounted, servers);
    }

    private boolean isMounted() {
        try {
            return Files.readString(Path.of("/proc/self/mounts")).contains(tableEntry());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the text that identifies this mount in the kernel's table, which escapes spaces. */
    private String tableEntry() {
        return " " + mountPoint.toString().replace(" ", "\\040") + " fuse";
    }

    /** The mounted directory. */
    public Path path() {
        return mountPoint;
    }

    public ServerProcess process() {
        return process;
    }

    /** Takes away what a killed process leaves on its directory. */
    void detach() {
        Shell.tryRun(
                Path.of("/"),
                Duration.ofSeconds(20),
                "grep -qF '" + tableEntry() + "' /proc/self/mounts && fusermount -uz '" + mountPoint + "' || true");
    }

    /** Ends it in order if it can, and in any case. */
    @Override
    public void close() {
        if (process.isAlive()) {
            try {
                process.stop();
            } catch (AssertionError e) {
                process.close();
            }
        }
        detach();
    }
}
