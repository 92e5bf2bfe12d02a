package io.dbfs.test.thrasher;

import io.dbfs.cli.Dbfs;
import io.dbfs.daemon.keeper.KeeperMain;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.libfuse.KilledDaemons;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;

/** A mount with a keeper on a client host. */
final class ClientMount implements AutoCloseable {
    private static final Duration RELOAD_TIMEOUT = Duration.ofMinutes(3);

    private final Site.Host host;
    private final Path mountPoint;
    private final Path launcher;
    private final boolean isHard;
    private final ServerProcess process;

    /** The options are those of {@code -o}. */
    ClientMount(Site site, Site.Host host, String name, String options) throws IOException {
        this.host = host;
        isHard = options.contains("hard");
        mountPoint = Files.createDirectory(site.file(name));
        launcher = site.write(
                name + ".sh",
                "#!/bin/sh\nexec '" + String.join("' '", DbfsCommand.jvm()) + "' -Ddbfs.launcher=\"$0\" "
                        + Dbfs.class.getName() + " \"$@\"\n");
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        process = host.network()
                .process(
                        name,
                        site.file(name + ".log"),
                        Map.of(),
                        KeeperMain.class.getName(),
                        launcher.toString(),
                        "",
                        "mount",
                        Site.SUPERNODES,
                        mountPoint.toString(),
                        "-o",
                        options + ",security=" + host.security().path());
    }

    String name() {
        return process.name();
    }

    Site.Host host() {
        return host;
    }

    ServerProcess process() {
        return process;
    }

    boolean isHard() {
        return isHard;
    }

    /** Returns the local path of an absolute path in DBFS. */
    String at(String path) {
        return mountPoint + path;
    }

    /** Starts the mount unless it is running, and does not wait for it. */
    void start() {
        if (!process.isAlive()) {
            close();
            host.faults().start(process);
        }
    }

    /** Whether a daemon serves the mount. */
    boolean isServed() {
        try {
            return RunDirectory.ofThisUser().find(mountPoint).isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void killDaemon() {
        ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroyForcibly);
    }

    Shell.Result reload() {
        return Shell.tryRun(
                Path.of("/"),
                RELOAD_TIMEOUT,
                String.join(" ", host.network().enterNetwork()) + " " + launcher + " mount --reload " + mountPoint);
    }

    /** Kills the keeper and the daemon, as a crash of the host does. */
    void crash() {
        // A killed daemon cannot exit while one of its threads waits for a pending request.
        host.faults().pause(process);
        MountTable.read().deviceAt(mountPoint).ifPresent(device -> KilledDaemons.abort(device, mountPoint));
        host.faults().remove(process);
    }

    void unmount() {
        host.faults().stop(process);
        close();
    }

    @Override
    public void close() {
        host.faults().remove(process);
        Shell.run(Path.of("/"), "! grep -q ' %1$s fuse' /proc/self/mounts || umount -lic %1$s".formatted(mountPoint));
    }
}
