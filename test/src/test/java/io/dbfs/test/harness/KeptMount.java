package io.dbfs.test.harness;

import io.dbfs.daemon.keeper.KeeperMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A mount with a keeper. Its launcher is a script that runs the classes under test. */
public final class KeptMount implements AutoCloseable {
    /** The shell functions of {@link #run}. */
    public static final String FUNCTIONS = """
            daemon() { grep -oP '"pid":\\K[0-9]+' "$home"/run/*.json; }
            crash() { kill -KILL "$(daemon)"; }
            reload() {
              until "$home/dbfs" mount --reload "$home/mnt" > "$home/reload" 2>&1; do
                grep -q 'try again\\|not mounted' "$home/reload" || { cat "$home/reload"; return 1; }
              done
            }
            """;

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int HEAP_MEGABYTES = 192;

    private final Path home;
    private final Path path;

    private final Process keeper;

    /** Mounts below {@code home}, which also gets the log. */
    public KeptMount(Path home, Deployment deployment, String... options) throws IOException {
        this.home = home;
        path = Files.createDirectory(home.resolve("mnt"));
        List<String> java = DbfsCommand.builder(HEAP_MEGABYTES, List.of()).command();
        Path launcher = home.resolve("dbfs");
        java.add(1, "-Ddbfs.launcher=" + launcher);
        writeScript(launcher, "[ -z \"$DBFS_KEEPER\" ] || [ ! -e broken ] || exit 1", java);
        List<String> arguments = new ArrayList<>(List.of(
                launcher.toString(),
                "",
                "mount",
                String.join(",", deployment.supernodeAddresses()),
                path.toString(),
                "-o",
                "security=" + deployment.security().path()));
        arguments.addAll(List.of(options));
        Path starter = home.resolve("keeper");
        writeScript(
                starter,
                "",
                DbfsCommand.builder(SharedClasses.flags(), KeeperMain.class.getName(), HEAP_MEGABYTES, arguments)
                        .command());
        keeper = new ProcessBuilder(starter.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(
                        ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()))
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

    /** Writes a script that runs a command in {@code home}, and notes its pid for {@link #close}. */
    private void writeScript(Path script, String preamble, List<String> command) throws IOException {
        Files.writeString(script, """
                #!/bin/sh
                cd '%s' && echo $$ >> pids
                %s
                DBFS_RUN="$PWD/run" exec %s "$@"
                """.formatted(
                home, preamble, command.stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "))));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    /**
     * Runs a script in the mount, and returns its output. It can use {@code $home} and the functions {@code daemon}, which prints the pid,
     * {@code crash}, and {@code reload}. The script {@code $home/keeper} starts another keeper with the same arguments.
     */
    public String run(String script) {
        return Shell.run(path, "home='" + home + "'\n" + FUNCTIONS + script);
    }

    /**
     * As {@link #run}, while a program changes names and appends, and holds a lock and a deleted file. Afterwards another mount must show
     * each change once.
     */
    public void runWhileBusy(Path otherMount, String script) {
        run("""
                other=%s/${home##*/}
                mkdir ${home##*/} && cd ${home##*/}
                exec 3> locked 4> deleted 5< deleted
                flock 3 && rm deleted && echo -n before >&4
                count() {
                  for ((n = 1; ; n++)); do
                    mkdir $n.d && echo $n >> log && mv $n.d $n.e && rmdir $n.e || exit 1
                    [[ ! -e $home/over ]] || break
                  done
                  seq $n > $home/expected
                }
                count 3>&- &
                counter=$!
                until [[ -s log ]]; do :; done

                # A process that closes a file of the mount would wait for the next daemon.
                (
                  cd / && exec 3>&- 4>&- 5<&-
                  %s
                )
                touch $home/over && wait $counter

                echo ' and after' >&4
                [[ $(cat <&5) == 'before and after' ]]
                cmp $home/expected $other/log
                [[ $(ls $other | xargs) == 'locked log' ]]
                fails flock -n $other/locked true
                exec 3>&-
                flock $other/locked true
                """.formatted(otherMount, script));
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
        var _ = Shell.tryRun(home, TIMEOUT, """
                for pid in $(cat pids); do [[ ! /proc/$pid/cwd -ef . ]] || kill -KILL $pid || true; done
                fusermount3 -uz mnt
                """);
    }
}
