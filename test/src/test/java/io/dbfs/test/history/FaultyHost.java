package io.dbfs.test.history;

import io.dbfs.test.disk.DiskState;
import io.dbfs.test.disk.MemoryDisks;
import io.dbfs.test.harness.NetworkHost;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A host with a network interface, a wall clock, servers with a disk each, and a mount. All of them can fail. Used by one thread. */
final class FaultyHost implements AutoCloseable {
    private final NetworkHost network;
    private final String address;
    private final Path directory;
    private final MemoryDisks disks;
    private final WallClock clock;
    private final List<ServerProcess> servers = new ArrayList<>();
    private final List<ServerProcess> processes = new ArrayList<>();
    /** Those that {@link #mend} starts. Any other process that is not running has crashed. */
    private final Set<ServerProcess> down = new LinkedHashSet<>();

    private final Set<ServerProcess> paused = new LinkedHashSet<>();
    private final Set<ServerProcess> impaired = new LinkedHashSet<>();
    private final Set<String> unreachable = new LinkedHashSet<>();

    /** @param directory for settings and logs, shared by all hosts */
    FaultyHost(NetworkHost network, String address, Path directory, MemoryDisks disks) throws IOException {
        this.network = network;
        this.address = address;
        this.directory = directory;
        this.disks = disks;
        this.clock = new WallClock(directory.resolve(address + ".clock"));
    }

    void addServer(String name, String role, String settings) throws IOException {
        Path file = Files.writeString(directory.resolve(name + ".yaml"), "role: " + role + "\n" + settings);
        servers.add(add(name, "io.dbfs.cli.Dbfs", role, "-c", file.toString()));
    }

    /** Adds a process, which the next {@link #mend} starts. */
    ServerProcess add(String name, String mainClass, String... arguments) {
        ServerProcess process =
                network.process(name, directory.resolve(name + ".log"), clock.environment(), mainClass, arguments);
        processes.add(process);
        down.add(process);
        return process;
    }

    List<ServerProcess> servers() {
        return List.copyOf(servers);
    }

    WallClock clock() {
        return clock;
    }

    void kill(ServerProcess process) {
        process.close();
        paused.remove(process);
        down.add(process);
    }

    void killAll() {
        processes.forEach(this::kill);
    }

    /** SIGTERM; a process that another fault has hit already is killed. */
    void stop(ServerProcess process) {
        if (!down.contains(process) && !paused.contains(process)) {
            process.stop();
        }
        kill(process);
    }

    void pause(ServerProcess process) {
        if (!down.contains(process) && paused.add(process)) {
            process.pause();
        }
    }

    void losePower() {
        killAll();
        servers.forEach(server -> disks.losePower(server.name()));
    }

    /** A server may stop when its disk is full or broken, and is restarted with a good one. */
    void impair(ServerProcess server, DiskState state) {
        disks.become(state, server.name());
        impaired.add(server);
        if (state != DiskState.SLOW) {
            down.add(server);
        }
    }

    /** Drops what this host sends to the other one. */
    void cutOff(FaultyHost other) {
        if (!other.address.equals(address) && unreachable.add(other.address)) {
            network.cutOff(other.address, true);
        }
    }

    /** Ends all faults but that of the clock. */
    void mend() {
        unreachable.forEach(other -> network.cutOff(other, false));
        impaired.forEach(server -> disks.become(DiskState.GOOD, server.name()));
        paused.forEach(ServerProcess::resume);
        down.forEach(ServerProcess::close);
        down.forEach(ServerProcess::start);
        Stream.of(unreachable, impaired, paused, down).forEach(Set::clear);
    }

    /** The names of the processes that have ended without a fault. */
    Stream<String> crashed() {
        return processes.stream()
                .filter(process -> !process.isAlive() && !down.contains(process))
                .map(ServerProcess::name);
    }

    @Override
    public void close() {
        killAll();
    }
}
