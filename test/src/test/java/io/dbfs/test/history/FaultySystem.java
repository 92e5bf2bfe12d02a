package io.dbfs.test.history;

import io.dbfs.test.disk.MemoryDisks;
import io.dbfs.test.disk.NameDurability;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.FaultyHost;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.harness.TestSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Hosts in network namespaces, each with a storage node; the first three also have a supernode process. Used by one thread. */
final class FaultySystem implements AutoCloseable {
    private static final int SUPERNODES = 3;
    private static final int SUPERNODE_PORT = 7400;
    private static final int NODE_PORT = 7500;
    private static final Duration RECOVERY_MAX = Duration.ofMinutes(2);

    /** Certificates are issued this much earlier, so that they are valid on a host whose clock is behind. */
    private static final Duration CERTIFICATE_AGE = Duration.ofDays(1);

    /** A {@link RecorderProgram}. */
    record Recorder(FaultyHost host, ServerProcess process, RecorderFiles files) {}

    private final Path directory;
    /** The directory of the certificates; empty if {@code -Ddbfs.history.tls=false} is set. */
    private final String security;

    private final HostNetwork network = new HostNetwork();
    private Optional<MemoryDisks> disks = Optional.empty();
    private final List<FaultyHost> hosts = new ArrayList<>();
    private final List<Recorder> recorders = new ArrayList<>();

    /** @param nodeSettings further lines of each node's configuration */
    FaultySystem(Path directory, long seed, int nodes, String nodeSettings) throws IOException {
        this.directory = directory;
        this.security = Boolean.parseBoolean(System.getProperty("dbfs.history.tls", "true"))
                ? TestSecurity.create(
                                directory.resolve("security"), Instant.now().minus(CERTIFICATE_AGE))
                        .path()
                        .toString()
                : "";
        try {
            // Before the disks: a new namespace would keep copies of their mounts.
            List<NetworkHost> namespaces =
                    network.start(directory, numbered("host", nodes).toArray(String[]::new));
            MemoryDisks mounted = MemoryDisks.mount(
                    directory,
                    seed,
                    Stream.concat(numbered("supernode", SUPERNODES), numbered("node", nodes))
                            .toList(),
                    NameDurability.STRICT);
            disks = Optional.of(mounted);
            for (NetworkHost namespace : namespaces) {
                addHost(new FaultyHost(namespace, address(hosts.size()), directory, mounted), nodes, nodeSettings);
            }
            mend();
            await("the servers report log positions", this::hasFeatureLevel);
        } catch (IOException | RuntimeException | AssertionError failure) {
            close();
            throw failure;
        }
    }

    /** A new group begins at level 0, where answers have no log position. */
    private boolean hasFeatureLevel() {
        return hosts.get(0).servers().stream().allMatch(server -> server.log().contains("raise the feature level"));
    }

    private void addHost(FaultyHost host, int nodes, String nodeSettings) throws IOException {
        int number = hosts.size();
        hosts.add(host);
        String node = "node" + number;
        // The lease is shorter than some faults, so that locks are lost.
        host.addServer(
                node,
                "node",
                member(node, number, NODE_PORT, nodes)
                        + """
                cluster: main
                name: %s
                supernodes: [%s]
                lock_lease: 5s
                """.formatted(node, addresses(SUPERNODE_PORT, SUPERNODES))
                        + nodeSettings);
        if (number < SUPERNODES) {
            String supernode = "supernode" + number;
            host.addServer(supernode, "supernode", member(supernode, number, SUPERNODE_PORT, SUPERNODES));
        }
    }

    /** With the default election timeout, so many processes on one busy machine do little but elect leaders. */
    private String member(String name, int host, int port, int members) {
        return """
                address: %s:%d
                members: [%s]
                data: %s
                election_timeout: 2s
                """.formatted(address(host), port, addresses(port, members), directory.resolve(name))
                + (security.isEmpty() ? "" : "security: " + security + "\n");
    }

    private static Stream<String> numbered(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number);
    }

    private static String address(int host) {
        return "10.77.0." + (host + 1);
    }

    private static String addresses(int port, int count) {
        return IntStream.range(0, count)
                .mapToObj(host -> address(host) + ":" + port)
                .collect(Collectors.joining(","));
    }

    /** With TLS, a host cannot connect while its clock is outside the validity period of the certificates. */
    boolean toleratesClockOffset(Duration offset) {
        return security.isEmpty() || offset.compareTo(CERTIFICATE_AGE) < 0;
    }

    List<FaultyHost> hosts() {
        return List.copyOf(hosts);
    }

    /** So many recorders, spread over the hosts; the next {@link #mend} starts new ones. */
    List<Recorder> recorders(int count) throws IOException {
        while (recorders.size() < count) {
            String name = "p" + recorders.size();
            FaultyHost host = hosts.get(recorders.size() % hosts.size());
            Path files = Files.createDirectory(directory.resolve(name));
            ServerProcess process = host.add(
                    name,
                    RecorderProgram.class.getName(),
                    name,
                    addresses(SUPERNODE_PORT, SUPERNODES),
                    files.toString(),
                    security);
            recorders.add(new Recorder(host, process, new RecorderFiles(files)));
        }
        return List.copyOf(recorders.subList(0, count));
    }

    /** The disk whose bits flip. Always the same one, so that a chunk never loses all its replicas. */
    Path decayingDisk() {
        return directory.resolve("node0");
    }

    /** Ends all faults, and starts what is not running. */
    void mend() {
        hosts.forEach(FaultyHost::mend);
    }

    /** Waits for something that a system without faults must reach; fails at once if a process crashes. */
    void await(String what, BooleanSupplier condition) {
        Await.until(
                what, RECOVERY_MAX, () -> condition.getAsBoolean() || !crashed().isEmpty());
        if (!crashed().isEmpty()) {
            throw new AssertionError("ended without a fault: " + crashed());
        }
    }

    private List<String> crashed() {
        return hosts.stream().flatMap(FaultyHost::crashed).toList();
    }

    void copyLogs(Path target) throws IOException {
        Shell.run(directory, "cp *.log '" + Files.createDirectories(target).toAbsolutePath() + "'");
    }

    @Override
    public void close() {
        try (network) {
            hosts.forEach(FaultyHost::close);
            disks.ifPresent(MemoryDisks::close);
        }
    }
}
