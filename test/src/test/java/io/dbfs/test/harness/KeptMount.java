package io.dbfs.test.harness;

import io.dbfs.daemon.keeper.Keeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** A mount with a keeper. Its launcher is a script that runs the classes under test. */
public final class KeptMount implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int HEAP_MEGABYTES = 192;

    private final Path home;
    private final Path path;
    private final Path launcher;
    private final Process keeper;

    /** Mounts below {@code home}, which also gets the log. */
    public KeptMount(Path home, Deployment deployment) throws IOException {
        this.home = home;
        path = Files.createDirectory(home.resolve("mnt"));
        launcher = writeLauncher();
        List<String> arguments = List.of(
                launcher.toString(),
                "",
                "mount",
                String.join(",", deployment.supernodeAddresses()),
                path.toString(),
                "-o",
                "security=" + deployment.security().path());
        keeper = DbfsCommand.builder(SharedClasses.flags(), Keeper.class.getName(), HEAP_MEGABYTES, arguments)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(home.resolve("log").toFile())
                .start();
        try {
            Await.until(
                    "the mount is served",
                    TIMEOUT,
                    () -> Shell.tryRun(home, TIMEOUT, "ls run/*.json").status() == 0);
        } catch (AssertionError e) {
            close();
            throw new AssertionError(Files.readString(home.resolve("log")), e);
        }
    }

    private Path writeLauncher() throws IOException {
        Path script = home.resolve("dbfs");
        List<String> java = DbfsCommand.builder(HEAP_MEGABYTES, List.of()).command();
        java.add(1, "-Ddbfs.launcher=" + script);
        Files.writeString(script, """
                #!/bin/sh
                [ -z "$DBFS_KEEPER" ] || [ ! -e '%1$s/broken' ] || exit 1
                DBFS_RUN='%1$s/run' exec %2$s "$@"
                """.formatted(
                        home, java.stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "))));
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    /**
     * Runs a script in the mount, and returns its output. It can use {@code $home} and the functions {@code daemon}, which prints the pid,
     * {@code crash}, and {@code reload}.
     */
    public String run(String script) {
        return Shell.run(path, """
                home='%s'
                daemon() { grep -oP '"pid":\\K[0-9]+' "$home"/run/*.json; }
                crash() { kill -KILL "$(daemon)"; }
                reload() {
                  until "$home/dbfs" mount --reload "$home/mnt" > "$home/reload" 2>&1; do
                    grep -q 'try again\\|not mounted' "$home/reload" || { cat "$home/reload"; return 1; }
                  done
                }
                """.formatted(home) + script);
    }

    /** Makes every daemon that starts from now on fail. */
    public void breakNewDaemons() throws IOException {
        Files.createFile(home.resolve("broken"));
    }

    /** Unmounts, and returns the keeper's exit status. */
    public int unmount() throws InterruptedException {
        Shell.run(home, "fusermount3 -u mnt");
        return awaitExit();
    }

    public int awaitExit() throws InterruptedException {
        return keeper.waitFor();
    }

    @Override
    public void close() {
        List<ProcessHandle> daemons = keeper.descendants().toList();
        keeper.destroyForcibly();
        daemons.forEach(ProcessHandle::destroyForcibly);
        Shell.Result unused = Shell.tryRun(home, TIMEOUT, "fusermount3 -uz mnt");
    }
}
