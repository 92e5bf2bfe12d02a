package io.dbfs.test.harness;

import io.dbfs.fuse.mount.MountPointLock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Something like a host: processes that see only each other, a network interface, and /etc, /var and /run of their own. All of it belongs
 * to namespaces without names, which the kernel removes with their first process. That one ends with its standard input, so even when
 * this JVM is killed no process, mount or interface is left. Needs root.
 */
public final class NetworkHost implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final int NOBODY = 65534;
    private static final int SERVER_HEAP_MEGABYTES = 192;

    /** Arguments: the host's directory and its name. /var/lib/dbfs is on disk; other changes stay in memory. */
    private static final String BEGIN = """
            set -eu
            hostname "$2"
            ip link set lo up
            mkdir "$1/data" "$1/changes" "$1/mount"
            mount -t tmpfs dbfs-test "$1/changes"
            for top in etc var; do
              mkdir "$1/changes/$top" "$1/changes/$top.work"
              mount -t overlay dbfs-test -o "lowerdir=/$top,upperdir=$1/changes/$top,workdir=$1/changes/$top.work" "/$top"
            done
            mount -t tmpfs dbfs-test /run
            mkdir -p /etc/dbfs /var/lib/dbfs
            mount -t tmpfs dbfs-test /etc/dbfs
            mount --bind "$1/data" /var/lib/dbfs
            # As Debian does: no other host reaches this one by its own idea of its address.
            rm -f /etc/hosts
            printf '127.0.0.1 localhost\\n127.0.1.1 %s\\n' "$2" >/etc/hosts
            touch "$1/ready"
            read -r || true
            """;

    private final Path directory;
    private final Process holder;
    /** The namespaces' first process, as this JVM sees it. */
    private final ProcessHandle first;

    /** Variables for every process that is started on this host, as NAME=VALUE. */
    private final List<String> environment = new ArrayList<>();

    private @Nullable ResidentCommands resident;

    private NetworkHost(Path directory, Process holder, ProcessHandle first) {
        this.directory = directory;
        this.holder = holder;
        this.first = first;
    }

    /**
     * Makes a host without a connection.
     *
     * @param parent gets a directory of the host's name, with its data and logs
     */
    public static NetworkHost start(Path parent, String name) throws IOException {
        Path directory = Files.createDirectory(parent.resolve(name));
        Path log = directory.resolve("log");
        Process holder = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "--net",
                        "--uts",
                        "--pid",
                        "--fork",
                        "--kill-child=KILL",
                        "--mount-proc",
                        "--propagation=private",
                        "bash",
                        "-c",
                        BEGIN,
                        "host",
                        directory.toString(),
                        name)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Await.until(
                    "host " + name + " is there",
                    TIMEOUT,
                    () -> Files.exists(directory.resolve("ready")) || !holder.isAlive());
            ProcessHandle first = holder.children()
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no host " + name + ": " + Shell.run(directory, "cat log")));
            return new NetworkHost(directory, holder, first);
        } catch (AssertionError e) {
            holder.destroyForcibly();
            throw e;
        }
    }

    /** Makes this host a switch for others. */
    public void becomeSwitch() {
        run("ip link add switch type bridge && ip link set switch up");
    }

    /**
     * Connects this host with a switch.
     *
     * @param address IP address with the length of the network's prefix
     */
    public void connect(NetworkHost bridge, String address) {
        String port = "port" + first.pid();
        Shell.run(
                directory,
                "ip link add " + port + " netns " + bridge.first.pid() + " type veth peer name eth0 netns "
                        + first.pid());
        bridge.run("ip link set " + port + " master switch up");
        // An IPv6 address would be unusable until duplicate address detection has finished.
        String flags = address.contains(":") ? " nodad" : "";
        run("ip addr add " + address + " dev eth0" + flags + " && ip link set eth0 up");
    }

    /** Gives the processes that are started from now on this wall clock. */
    public void useClock(WallClock clock) {
        clock.environment().forEach((name, value) -> environment.add(name + "=" + value));
    }

    /** Gives the processes that are started from now on this system property. The JVM reports it on standard error. */
    public void useProperty(String name, String value) {
        environment.add("JDK_JAVA_OPTIONS=-D" + name + "=" + value);
    }

    /** Kills every process and removes the mount, as a power cut does. The host's files stay. */
    public void powerOff() {
        run("kill -KILL -1 2>/dev/null || true; umount -l " + mount() + " 2>/dev/null || true; rm -rf /run/dbfs");
        Await.until(
                "no process is left",
                TIMEOUT,
                () -> run("grep -ls java /proc/[0-9]*/task/*/comm || true").isBlank());
    }

    /** Starts {@code dbfs} in the foreground without waiting for it. Its output is appended to the log of this name. */
    public void spawn(String log, String... arguments) throws IOException {
        ProcessBuilder process = DbfsCommand.builder(SERVER_HEAP_MEGABYTES, List.of(arguments));
        process.command().addAll(0, enter());
        var _ = process.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(log + ".log").toFile()))
                .start();
    }

    /** An empty directory to mount on. */
    public Path mount() {
        return directory.resolve("mount");
    }

    /** Runs a bash script on this host; fails unless it exits 0. Returns what it printed. */
    public String run(String script) {
        return Shell.run(
                directory, String.join(" ", enter()) + " bash -euo pipefail <<'SCRIPT'\n" + script + "\nSCRIPT");
    }

    /** Runs {@code dbfs} on this host; fails unless it exits 0. Returns what it printed on standard output. */
    public String dbfs(String... arguments) {
        return tryDbfs(arguments).requireSuccess(String.join(" ", arguments));
    }

    /** Runs {@code dbfs} on this host, which may fail. */
    public DbfsCommand.Result tryDbfs(String... arguments) {
        return DbfsCommand.runIn(enter(), arguments);
    }

    /**
     * As {@link #tryDbfs}, in a process that stays on this host for further commands. This is for commands that only call
     * the servers. Their log messages go to commands.log, and later changes of the environment do not apply to them.
     */
    public synchronized DbfsCommand.Result tryDbfsResident(String... arguments) {
        try {
            if (resident == null || !resident.isAlive()) {
                resident = new ResidentCommands(enter(), directory.resolve("commands.log"));
            }
            return resident.run(arguments);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As {@link #tryDbfs}, as a user whom access(2) denies root's files. It can still load the classes of the build. */
    public DbfsCommand.Result tryDbfsAsNobody(String... arguments) {
        List<String> enter = enter();
        enter.addAll(DbfsCommand.asUser(NOBODY));
        return DbfsCommand.runIn(enter, arguments);
    }

    /** Starts a server on this host, which ends with it. */
    public void serve(String role, String settings) throws IOException {
        Path file = directory.resolve(role + ".yaml");
        Files.writeString(file, settings);
        spawn(role, role, "-c", file.toString());
    }

    /** A program in this host's {@link #mount}; ends with the host at the latest. */
    public Descriptors descriptors() {
        return Descriptors.in(enter(), mount());
    }

    /**
     * A main class of the product or the tests as a process that has only the network of this host, so that the test can signal it and
     * replace its disk. Not started; close it.
     */
    public ServerProcess process(
            String name, Path log, Map<String, String> environment, String mainClass, String... arguments) {
        return new ServerProcess(name, log, () -> {
            ProcessBuilder builder = DbfsCommand.builder(
                    SharedClasses.flagsWithTests(), mainClass, SERVER_HEAP_MEGABYTES, List.of(arguments));
            builder.command().addAll(0, enterNetwork());
            builder.environment().putAll(environment);
            return builder;
        });
    }

    /**
     * Lets packets to another host of the switch vanish, or not any more. Those from there still arrive.
     *
     * @param address IPv4 address of the other one
     */
    public void cutOff(String address, boolean isCutOff) {
        // Nobody has this hardware address.
        run(
                isCutOff
                        ? "ip neigh replace " + address + " lladdr 02:00:00:00:00:01 dev eth0 nud permanent"
                        : "ip neigh del " + address + " dev eth0");
    }

    /** Returns the command that runs another one with the network and the name of this host. */
    public List<String> enterNetwork() {
        return List.of("nsenter", "--target=" + first.pid(), "--net", "--uts");
    }

    /** Connects the network namespace of this JVM to this switch. */
    void connectThisProcess(String address) {
        Shell.run(
                directory,
                "ip link add " + testPort() + " type veth peer name tests netns " + first.pid() + "; ip addr add "
                        + address + " dev " + testPort() + "; ip link set " + testPort() + " up");
        run("ip link set tests master switch up");
    }

    private String testPort() {
        return "switch" + first.pid();
    }

    private List<String> enter() {
        List<String> command = new ArrayList<>(
                List.of("nsenter", "--target=" + first.pid(), "--mount", "--net", "--uts", "--pid", "env"));
        command.addAll(environment);
        return command;
    }

    /** Ends all processes of this host; its mounts and interfaces go with them. */
    @Override
    public void close() {
        try {
            holder.getOutputStream().close();
            if (!holder.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                first.destroyForcibly();
                throw new AssertionError("processes of " + directory.getFileName() + " do not end");
            }
            // A mount with --wait leaves its directory immutable, so that it could not be deleted.
            MountPointLock.unlock(mount());
        } catch (IOException e) {
            throw new AssertionError("cannot end " + directory.getFileName(), e);
        } catch (InterruptedException e) {
            first.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
