package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cli.Dbfs;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.server.encryption.EncryptionMark;
import io.dbfs.supernode.authority.NewSystem;
import io.dbfs.test.disk.ImageDisks;
import io.dbfs.test.harness.FaultyHost;
import io.dbfs.test.harness.HostNetwork;
import io.dbfs.test.harness.NetworkHost;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The hosts, disks and processes of a system with TLS. Thread-safe once it has started. */
final class Site implements AutoCloseable {
    /** The names of the Raft groups. */
    static final String SUPERNODE = "supernode";

    static final String MAIN = "main";
    static final String STANDBY = "standby";
    static final String SECOND = "second";

    /** One of the addresses is unused at any time, so that a process can be replaced. */
    static final String SUPERNODES = "10.77.0.1:7400,10.77.0.2:7400,10.77.0.3:7400,10.77.0.4:7400";

    private static final int SERVER_HOSTS = 4;

    /** A server cannot start on a full disk, and a new node gives up if it cannot reach the supernode. Its service manager restarts it. */
    private static final Pattern DOCUMENTED_EXITS =
            Pattern.compile("(?m)^dbfs: .*(No space left on device|node \\S+ cannot be used: .*supernode)");

    record Host(String name, String address, NetworkHost network, FaultyHost faults, SecurityDirectory security) {}

    /** A supernode process or a storage node. */
    record Server(String group, String address, Host host, ServerProcess process) {
        String name() {
            return process.name();
        }
    }

    private final Path directory;
    private final Shape shape;
    private final HostNetwork network = new HostNetwork();
    private final ImageDisks disks;
    private final List<Host> hosts = new ArrayList<>();
    private final List<Server> servers = new CopyOnWriteArrayList<>();
    private final Set<Server> stopped = ConcurrentHashMap.newKeySet();
    private final Set<String> leaving = ConcurrentHashMap.newKeySet();
    private final Set<Path> failedDisks = ConcurrentHashMap.newKeySet();
    private final Set<Server> withOneDisk = ConcurrentHashMap.newKeySet();
    private final AtomicInteger serial = new AtomicInteger();

    Site(Path directory, Shape shape) {
        this.directory = directory;
        this.shape = shape;
        this.disks = new ImageDisks(directory);
    }

    /** Creates the hosts, and starts the supernode and the main cluster. */
    void create() throws IOException {
        String[] names = {"host1", "host2", "host3", "host4", "client1", "client2"};
        for (NetworkHost host : network.start(directory, names)) {
            String name = names[hosts.size()];
            String address = "10.77.0." + (hosts.size() + 1);
            hosts.add(new Host(
                    name,
                    address,
                    host,
                    new FaultyHost(host, address, directory, disks),
                    new SecurityDirectory(file(name + "/security"))));
        }
        network.connectThisProcess();
        NewSystem.found(
                hosts.stream()
                        .map(host -> new NewSystem.Host(host.security(), host.name(), List.of(Role.values())))
                        .toList(),
                Instant.now());
        System.setProperty(
                "dbfs.security", clientHosts().get(0).security().path().toString());
        if (shape.encrypted()) {
            saveRecoveryKey(RecoveryKey.create().text());
        }
        createGroup(SUPERNODE, serverHosts().subList(0, 3)).forEach(this::start);
        createGroup(MAIN, serverHosts().subList(0, 3)).forEach(this::start);
    }

    Shape shape() {
        return shape;
    }

    ImageDisks disks() {
        return disks;
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    Path recoveryKey() {
        return file("recovery-key");
    }

    void saveRecoveryKey(String text) {
        write("recovery-key", text);
    }

    /** Does what {@code dbfs join} does for a new server of an encrypted system. */
    private void markEncrypted(Server server) {
        try {
            new EncryptionMark(
                            server.host().security().of(server.group().equals(SUPERNODE) ? Role.SUPERNODE : Role.NODE))
                    .write(RecoveryKey.parse(Files.readString(recoveryKey())).publicKey());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isEncrypted() {
        return Files.exists(recoveryKey());
    }

    Path configuration(Server server) {
        return file(server.name() + ".yaml");
    }

    List<Host> hosts() {
        return List.copyOf(hosts);
    }

    List<Host> serverHosts() {
        return hosts().subList(0, SERVER_HOSTS);
    }

    /** Returns the hosts of the mirror and the second cluster. */
    List<Host> smallClusterHosts() {
        return hosts().subList(SERVER_HOSTS - shape.replicasMax(), SERVER_HOSTS);
    }

    List<Host> clientHosts() {
        return hosts().subList(SERVER_HOSTS, hosts.size());
    }

    /** Returns the servers that the operator has not stopped. A fault may have killed some of them. */
    List<Server> running() {
        return servers.stream().filter(server -> !stopped.contains(server)).toList();
    }

    List<Server> runningNodes() {
        return running().stream()
                .filter(server -> !server.group().equals(SUPERNODE))
                .toList();
    }

    List<Server> group(String name) {
        return servers.stream().filter(server -> server.group().equals(name)).toList();
    }

    /** Configures the initial members of a group, without starting them. */
    List<Server> createGroup(String name, List<Host> places) {
        places.forEach(host -> add(name, host));
        erase(name);
        return group(name);
    }

    /** Gives the stopped members of a group empty disks, and makes them its initial members. */
    void erase(String name) {
        group(name)
                .forEach(server -> format(
                        server,
                        "members: " + group(name).stream().map(Server::address).toList()));
    }

    /** Confirms that the erased disks of a group are mounted, as the manual requires for an encrypted system. */
    void confirmErased(String name) {
        if (isEncrypted()) {
            group(name).forEach(server -> Shell.run(file(server.name()), "mkdir -p -m 700 data; touch data/LOCK"));
        }
    }

    /** Starts a server that joins a group, on a host that has no member of it. */
    Server join(String name) {
        Server server = add(
                name,
                serverHosts().stream()
                        .filter(host -> group(name).stream()
                                .noneMatch(member -> member.host().equals(host)))
                        .findFirst()
                        .orElseThrow());
        format(server, name.equals(SUPERNODE) ? "join: true" : "");
        start(server);
        return server;
    }

    /** Starts another storage process, with one disk, on the host of a running one. */
    Server joinBeside(Server first) {
        Server server = add(first.group(), first.host());
        withOneDisk.add(server);
        format(server, "");
        start(server);
        return server;
    }

    private Server add(String group, Host host) {
        int number = serial.incrementAndGet();
        boolean isNode = !group.equals(SUPERNODE);
        Server server = new Server(
                group,
                host.address() + ":" + (isNode ? 7500 + 2 * number : 7400),
                host,
                process(host, group + number, isNode ? "node" : SUPERNODE));
        stopped.add(server);
        servers.add(server);
        return server;
    }

    /** Prepares a process that reads the configuration file of its name. */
    ServerProcess process(Host host, String name, String role) {
        return host.network()
                .process(
                        name,
                        file(name + ".log"),
                        shape.environment(),
                        Dbfs.class.getName(),
                        role,
                        "-c",
                        file(name + ".yaml").toString());
    }

    private void format(Server server, String membership) {
        if (isEncrypted()) {
            markEncrypted(server);
        }
        String role = server.group().equals(SUPERNODE)
                ? """
                role: supernode
                console: off
                session_lease: %ds
                backup_interval: 30s
                backup_keep: 2
                """.formatted(Shape.SESSION_LEASE.toSeconds())
                : """
                role: node
                cluster: %s
                name: %s
                supernodes: [%s]
                """.formatted(server.group(), server.name(), SUPERNODES) + shape.nodeSettings();
        // With the default election timeout, this many processes on one machine would do little but elect leaders.
        write(
                server.name() + ".yaml",
                role
                        + """
                address: %s
                data: %s/data
                security: %s
                election_timeout: 2s
                %s
                """.formatted(
                                        server.address(),
                                        disks.create(server.name()),
                                        server.host().security().path(),
                                        membership));
        addFurtherDisks(server);
    }

    /** Returns the names of a server's further disks, which are directories on its image. */
    List<String> furtherDisks(Server server) {
        return IntStream.rangeClosed(
                        1, server.group().equals(SUPERNODE) || withOneDisk.contains(server) ? 0 : shape.furtherDisks())
                .mapToObj(number -> server.name() + "-disk" + number)
                .toList();
    }

    /** Returns the names of all nodes of a storage process. */
    List<String> nodes(Server server) {
        return Stream.concat(furtherDisks(server).stream(), Stream.of(server.name()))
                .toList();
    }

    private void addFurtherDisks(Server server) {
        for (String disk : furtherDisks(server)) {
            Shell.run(file(server.name()), "mkdir -p data " + disk + "; touch data/LOCK " + disk + "/LOCK; sync -f .");
        }
        if (!furtherDisks(server).isEmpty()) {
            listDisks(server, List.of());
            configure(server, "chunks", String.valueOf(!shape.separatesMetadata()));
        }
    }

    /** Makes a storage process serve its own further disks, and the data directories of other processes. */
    void listDisks(Server server, List<Server> merged) {
        List<String> entries = new ArrayList<>();
        for (String disk : furtherDisks(server)) {
            entries.add(disk
                    + (entries.size() % 2 == 0 ? "=hdd:" : "=ssd:")
                    + file(server.name()).resolve(disk));
        }
        merged.forEach(
                other -> entries.add(other.name() + "=" + file(other.name()).resolve("data")));
        configure(server, "disks", entries.isEmpty() ? "[]" : String.join(",", entries));
    }

    /** Makes a further disk look unmounted until {@link #mend}. */
    void failDisk(Server server, String disk) {
        Path path = file(server.name()).resolve(disk);
        if (failedDisks.add(path)) {
            Shell.run(directory, "mv " + path + " " + path + ".away; sync -f " + path + ".away");
        }
    }

    /** Changes a setting atomically. A running server applies only the list of its disks. */
    void configure(Server server, String key, String value) {
        Shell.run(
                directory,
                "{ sed '/^%1$s:/d' %3$s; echo '%1$s: %2$s'; } >%3$s.new; mv %3$s.new %3$s"
                        .formatted(key, value, configuration(server)));
    }

    Path write(String name, String text) {
        try {
            return Files.writeString(file(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void start(Server server) {
        if (stopped.remove(server)) {
            server.host().faults().startServer(server.process());
        }
    }

    /** Kills a server, which stays down until {@link #start}. */
    void stop(Server server) {
        stopped.add(server);
        server.host().faults().remove(server.process());
    }

    void discard(Server server) {
        stop(server);
        servers.remove(server);
    }

    /** Ends all faults. */
    void mend() {
        // This fails if a server has written to the place of a missing disk.
        failedDisks.forEach(path ->
                Shell.run(directory, "d=" + path + "; if [ -e $d.away ]; then mv -T $d.away $d; sync -f $d; fi"));
        failedDisks.clear();
        hosts.forEach(host -> host.faults().mend());
    }

    /** Allows a server to exit, as it does if it is restarted after its removal. */
    void expectRemoval(Server server) {
        leaving.add(server.name());
    }

    void requireNoCrash() {
        running().forEach(server -> server.host().faults().restartAfterExit(server.process(), DOCUMENTED_EXITS));
        assertEquals(
                List.of(),
                hosts.stream()
                        .flatMap(host -> host.faults().crashed())
                        .filter(name -> !leaving.contains(name))
                        .toList(),
                "processes that exited without a fault");
    }

    @Override
    public void close() {
        System.clearProperty("dbfs.security");
        try (network;
                disks) {
            hosts.forEach(host -> host.faults().close());
        }
    }
}
