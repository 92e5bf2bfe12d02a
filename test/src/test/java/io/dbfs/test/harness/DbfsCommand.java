package io.dbfs.test.harness;

import io.dbfs.cli.Dbfs;
import io.dbfs.daemon.keeper.KeeperMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/** The command {@code dbfs} of the build under test, as a process of its own. */
public final class DbfsCommand {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int HEAP_MEGABYTES = 256;
    /** {@code dbfs init} waits for two servers. */
    private static final Duration HOST_TIMEOUT = Duration.ofMinutes(6);

    private static final int HOST_HEAP_MEGABYTES = 192;

    static final int SERVER_HEAP_MEGABYTES = 128;
    private static final int MOUNT_HEAP_MEGABYTES = 192;

    private static final int KEEPER_HEAP_MEGABYTES = 32;

    /** Runs servers and mounts with small heaps. Mounts have a keeper, like those that users start. */
    public static final DbfsLauncher DAEMONS = arguments -> arguments.get(0).equals("mount")
            ? withKeeper(builder(MOUNT_HEAP_MEGABYTES, arguments).command())
            : builder(SERVER_HEAP_MEGABYTES, arguments);

    private DbfsCommand() {}

    /** Returns the start of a command line for the classes under test, which a main class has to follow. */
    public static List<String> jvm() {
        List<String> command = builder(MOUNT_HEAP_MEGABYTES, List.of()).command();
        return command.subList(0, command.size() - 1);
    }

    private static ProcessBuilder withKeeper(List<String> daemon) {
        List<String> arguments = new ArrayList<>(daemon);
        // The keeper expects the directory of a build after the program. Only the launcher script needs one.
        arguments.add(1, "");
        return builder(SharedClasses.flags(), KeeperMain.class.getName(), KEEPER_HEAP_MEGABYTES, arguments);
    }

    /** How it ended and what it printed. */
    public record Result(int status, String out, String err) {
        /** Returns the standard output, and fails unless the status is 0. */
        public String requireSuccess(String command) {
            if (status != 0) {
                throw new AssertionError("exit status " + status + " of dbfs " + command + "\n" + out + err);
            }
            return out;
        }
    }

    /** Runs it to its end. */
    public static Result run(String... arguments) {
        return run(builder(HEAP_MEGABYTES, List.of(arguments)), arguments);
    }

    /** Runs it as a process that finds the host's certificates in the given directory. */
    public static Result runSecured(Path security, String... arguments) {
        ProcessBuilder builder = builder(HEAP_MEGABYTES, List.of(arguments));
        builder.environment().put("DBFS_SECURITY", security.toString());
        return run(builder, arguments);
    }

    /** Runs it in this JVM, which saves the start of a process. The certificates are those in the given directory. */
    public static synchronized Result runInProcess(Path security, String... arguments) {
        System.setProperty("dbfs.security", security.toString());
        try {
            return runInProcess(arguments);
        } finally {
            System.clearProperty("dbfs.security");
        }
    }

    /** Runs it in this JVM with the certificates that the system property {@code dbfs.security} names. Thread-safe. */
    public static Result runInProcess(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine command = Dbfs.commandLineFor(arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true));
        return new Result(command.execute(arguments), out.toString(), err.toString());
    }

    /** The same on a host without certificates, with the token of a user in the environment. */
    public static Result runWithToken(String token, String... arguments) {
        ProcessBuilder builder = builder(HEAP_MEGABYTES, List.of(arguments));
        builder.environment().put("DBFS_SECURITY", "/nonexistent");
        builder.environment().put("DBFS_TOKEN", token);
        return run(builder, arguments);
    }

    /**
     * The same as another user, for which this process must be root. It can read every file, for the classes may lie where only root
     * can; it has no other privilege.
     *
     * @param run where it notes what runs
     */
    public static Result runAs(int user, Path run, String... arguments) {
        ProcessBuilder builder = builder(HEAP_MEGABYTES, List.of(arguments));
        builder.command().addAll(0, asUser(user));
        builder.environment().put("DBFS_RUN", run.toString());
        return run(builder, arguments);
    }

    static List<String> asUser(int user) {
        return List.of(
                "setpriv",
                "--reuid=" + user,
                "--regid=" + user,
                "--clear-groups",
                "--inh-caps=+dac_read_search",
                "--ambient-caps=+dac_read_search");
    }

    /**
     * The same in the namespaces of a {@link NetworkHost}, where it may start servers, which get the same small heap.
     *
     * @param enter the command that runs another one there
     */
    static Result runIn(List<String> enter, String... arguments) {
        ProcessBuilder builder = builder(HOST_HEAP_MEGABYTES, List.of(arguments));
        builder.command().addAll(0, enter);
        return run(builder, HOST_TIMEOUT, arguments);
    }

    private static Result run(ProcessBuilder builder, String... arguments) {
        return run(builder, TIMEOUT, arguments);
    }

    private static Result run(ProcessBuilder builder, Duration timeout, String... arguments) {
        try {
            Path out = Files.createTempFile("dbfs-command", ".out");
            Path err = Files.createTempFile("dbfs-command", ".err");
            try {
                Process process = builder.redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();
                if (!process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.destroyForcibly();
                    throw new AssertionError("dbfs " + String.join(" ", arguments) + " did not end within "
                            + timeout.toSeconds() + " s\n" + read(out) + read(err));
                }
                return new Result(process.exitValue(), read(out), read(err));
            } finally {
                Files.deleteIfExists(out);
                Files.deleteIfExists(err);
            }
        } catch (IOException e) {
            throw new AssertionError("cannot run dbfs", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    public static ProcessBuilder builder(int heapMegabytes, List<String> arguments) {
        return builder(SharedClasses.flags(), heapMegabytes, arguments);
    }

    /** @param classes flags that say where the classes are */
    static ProcessBuilder builder(List<String> classes, int heapMegabytes, List<String> arguments) {
        return builder(classes, "io.dbfs.cli.Dbfs", heapMegabytes, arguments);
    }

    static ProcessBuilder builder(List<String> classes, String mainClass, int heapMegabytes, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                // Page faults are expensive in virtual machines. A kernel without huge pages must not cause a warning.
                "-XX:+UseTransparentHugePages",
                "-Xlog:pagesize=off",
                // Mapping the class archive at a random address would copy all of it at each start.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                // The tests of the modules verify the same classes.
                "-XX:-BytecodeVerificationRemote",
                "-Dio.grpc.netty.shaded.io.netty.jfr.enabled=false",
                "-Xmx" + heapMegabytes + "m",
                "-XX:MaxDirectMemorySize=256m",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dsun.jnu.encoding=UTF-8",
                "-Dcom.google.protobuf.use_unsafe_pre22_gencode=true"));
        command.addAll(classes);
        command.add(mainClass);
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        builder.environment().put("MALLOC_ARENA_MAX", "2");
        builder.environment().put("GLIBC_TUNABLES", "glibc.malloc.hugetlb=1");
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder;
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
