package io.dbfs.test.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cli.Dbfs;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.harness.TestSecurity;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * A small system with TLS whose commands and metrics show as many fields as possible: one supernode process, the cluster "main" with node
 * "a", its mirror "copy" with node "b", and a mount. It is not the shared system of the harness, because the tests need a mirror, promote
 * the supernode and finally stop everything. Only the mount is a separate process.
 */
final class SampleSystem implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final CommandLine commands = Dbfs.commandLine();
    private final Path directory;
    private final SecurityDirectory security;
    private final InProcessServers servers = new InProcessServers();
    private final List<String> metrics = new ArrayList<>();
    private final String supernode = TestPorts.nextLoopback();
    private final String gateway = TestPorts.nextLoopback();
    private final String s3 = TestPorts.nextLoopback();
    private @Nullable MountProcess mount;

    SampleSystem(Path directory) throws IOException {
        this.directory = directory;
        this.security = TestSecurity.create(directory.resolve("security"), Instant.now());
    }

    /** Starts everything and writes the file /docs/file, which has a chunk. */
    void start() throws IOException {
        Files.createDirectory(configuration());
        // The node starts before the supernode, so that its metrics have a sample of failed calls.
        servers.start(configureNode("main", "a", gateway));
        Await.until(
                "a call has failed",
                TIMEOUT,
                () -> !MetricFacts.collect(this)
                        .about("dbfs_rpc_client_errors_total")
                        .isEmpty());
        // A lost line of the audit log causes a health warning that lasts until the supernode restarts.
        Path unwritableLog = Files.createDirectory(security.of(Role.SUPERNODE).resolve("audit.log"));
        servers.start(configure("supernode", "role: supernode\naddress: " + withRaftPort(supernode)));
        Await.until(
                "the mirror is configured",
                TIMEOUT,
                () -> run("cluster mirror main copy").status() == 0);
        Await.until(
                "there is a warning", TIMEOUT, () -> run("health --json").out().contains("AUDIT_LOG_INCOMPLETE"));
        Files.delete(unwritableLog);
        Path mirror = configureNode("copy", "b", TestPorts.nextLoopback());
        servers.start(Files.writeString(mirror, "s3: " + s3 + "\ns3_tls: false\n", StandardOpenOption.APPEND));
        mount = MountProcess.start(
                DbfsCommand.DAEMONS,
                List.of(supernode),
                mountPoint(),
                List.of("security=" + security.path(), "metrics=" + nextMetricsAddress()),
                directory.resolve("mount.log"));
        Shell.run(mountPoint(), "mkdir docs && seq 100000 > docs/file && sync docs/file docs .");
        awaitOutput("cluster list --json", "\"lag_files\":0");
    }

    private Path configureNode(String cluster, String name, String api) throws IOException {
        String address = withRaftPort(api);
        return configure(name, """
                role: node
                cluster: %s
                name: %s
                address: %s
                members: [%s]
                supernodes: [%s]
                replicas: 1
                min_replicas: 1""".formatted(cluster, name, address, address, supernode));
    }

    private Path configure(String name, String keys) throws IOException {
        return Files.writeString(configurationOf(name), """
                %s
                data: %s
                security: %s
                metrics: %s
                """.formatted(
                        keys, directory.resolve(name), security.path(), nextMetricsAddress()));
    }

    private static String withRaftPort(String api) throws IOException {
        return api + "/" + TestPorts.next();
    }

    private String nextMetricsAddress() throws IOException {
        String address = TestPorts.nextLoopback();
        metrics.add(address);
        return address;
    }

    /** Returns a directory for temporary files. */
    Path directory() {
        return directory;
    }

    Path configuration() {
        return directory.resolve("config");
    }

    Path configurationOf(String server) {
        return configuration().resolve(server + ".yaml");
    }

    Path mountPoint() {
        return directory.resolve("mount");
    }

    SecurityDirectory security() {
        return security;
    }

    String supernode() {
        return supernode;
    }

    String gateway() {
        return gateway;
    }

    /** Returns the address of the S3 endpoint, which serves plain HTTP. */
    String s3() {
        return s3;
    }

    List<String> metricsAddresses() {
        return List.copyOf(metrics);
    }

    /** Runs a command line, whose words are separated by spaces, in this process and against this system. */
    DbfsCommand.Result run(String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        CommandLine command = commands;
        for (int i = 0; i < words.size() && command.getSubcommands().containsKey(words.get(i)); i++) {
            command = Objects.requireNonNull(command.getSubcommands().get(words.get(i)));
        }
        if (command.getCommandSpec().findOption("--supernodes") != null) {
            words.addAll(List.of("--supernodes", supernode));
        } else if (command.getCommandSpec().findOption("--at") != null) {
            words.addAll(List.of("--at", gateway));
        }
        return DbfsCommand.runInProcess(security.path(), words.toArray(String[]::new));
    }

    /** Runs a command that must succeed, and returns its output. */
    String output(String line) {
        DbfsCommand.Result result = run(line);
        assertEquals(0, result.status(), () -> "dbfs " + line + ": " + result.err());
        return result.out();
    }

    /** Repeats a command until its output contains a text. */
    void awaitOutput(String line, String text) {
        Await.until(
                "dbfs " + line + " prints " + text, TIMEOUT, () -> output(line).contains(text));
    }

    /** Stops everything. Commands can still be run afterwards, and a second call does nothing. */
    @Override
    public void close() {
        if (mount != null) {
            mount.close();
            mount = null;
        }
        servers.close();
    }
}
