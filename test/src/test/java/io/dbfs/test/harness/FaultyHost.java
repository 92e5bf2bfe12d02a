package io.dbfs.test.harness;

import io.dbfs.test.disk.DiskState;
import io.dbfs.test.disk.FaultyDisks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A host with a network interface, a wall clock, servers with a disk each, and a mount. All of them can fail. Thread-safe. */
public final class FaultyHost implements AutoCloseable {
    private final NetworkHost network;
    private final String address;
    private final Path directory;
    private final FaultyDisks disks;
    private final WallClock clock;
    private final List<ServerProcess> servers = new ArrayList<>();
    private final List<ServerProcess> processes = new ArrayList<>();
    /** Those that {@link #mend} starts. Any other process that is not running has crashed. */
    private final Set<ServerProcess> down = new LinkedHashSet<>();

    private final Set<ServerProcess> paused = new LinkedHashSet<>();
    private final Set<ServerProcess> impaired = new LinkedHashSet<>();
    private final Set<ServerProcess> full = new LinkedHashSet<>();
    private final Set<String> unreachable = new LinkedHashSet<>();

    /** @param directory for settings and logs, shared by all hosts */
    public FaultyHost(NetworkHost network, String address, Path directory, FaultyDisks disks) throws IOException {
        this.network = network;
        this.address = address;
        this.directory = directory;
        this.disks = disks;
        this.clock = new WallClock(directory.resolve(address + ".clock"));
    }

    public synchronized void addServer(String name, String role, String settings) throws IOException {
        Path file = Files.writeString(directory.resolve(name + ".yaml"), "role: " + role + "\n" + settings);
        servers.add(add(name, "io.dbfs.cli.Dbfs", role, "-c", file.toString()));
    }

    /** Adds a process, which the next {@link #mend} starts. */
    public synchronized ServerProcess add(String name, String mainClass, String... arguments) {
        ServerProcess process =
                network.process(name, directory.resolve(name + ".log"), clock.environment(), mainClass, arguments);
        processes.add(process);
        down.add(process);
        return process;
    }

    /** Starts a process that the faults of this host affect from now on. */
    public synchronized void start(ServerProcess process) {
        process.start();
        processes.add(process);
    }

    /** As {@link #start}, for a server that has a disk of its name. */
    public synchronized void startServer(ServerProcess server) {
        start(server);
        servers.add(server);
    }

    /** Kills a process, which {@link #mend} then does not restart. Later faults ignore it. */
    public synchronized void remove(ServerProcess process) {
        process.close();
        Stream.of(servers, processes, down, paused).forEach(members -> members.remove(process));
    }

    private boolean runs(ServerProcess process) {
        return processes.contains(process) && process.isAlive() && !down.contains(process) && !paused.contains(process);
    }

    public synchronized List<ServerProcess> servers() {
        return List.copyOf(servers);
    }

    public WallClock clock() {
        return clock;
    }

    public synchronized void kill(ServerProcess process) {
        if (processes.contains(process)) {
            process.close();
            paused.remove(process);
            down.add(process);
        }
    }

    public synchronized void killAll() {
        processes.forEach(this::kill);
    }

    /** SIGTERM; a process that another fault has hit already is killed. */
    public synchronized void stop(ServerProcess process) {
        if (runs(process)) {
            process.stop();
        }
        kill(process);
    }

    public synchronized void pause(ServerProcess process) {
        if (runs(process)) {
            paused.add(process);
            process.pause();
        }
    }

    public synchronized void losePower() {
        killAll();
        servers.forEach(server -> disks.losePower(server.name()));
    }

    /** A server may stop when its disk is full or broken, and is restarted with a good one. */
    public synchronized void impair(ServerProcess server, DiskState state) {
        disks.become(state, server.name());
        impaired.add(server);
        if (state != DiskState.SLOW) {
            down.add(server);
        }
    }

    /** Fills the disk of a server, which is afterwards restarted only if it has exited. */
    public synchronized void fillDisk(ServerProcess server) {
        disks.become(DiskState.FULL, server.name());
        full.add(server);
        impaired.add(server);
    }

    /** Drops what this host sends to the other one. */
    public synchronized void cutOff(FaultyHost other) {
        if (!other.address.equals(address) && unreachable.add(other.address)) {
            network.cutOff(other.address, true);
        }
    }

    /** Ends all faults but that of the clock. */
    public synchronized void mend() {
        unreachable.forEach(other -> network.cutOff(other, false));
        impaired.forEach(server -> disks.become(DiskState.GOOD, server.name()));
        paused.forEach(ServerProcess::resume);
        full.stream()
                .filter(server -> processes.contains(server) && !server.isAlive())
                .forEach(down::add);
        down.forEach(ServerProcess::close);
        down.forEach(ServerProcess::start);
        Stream.of(unreachable, impaired, full, paused, down).forEach(Set::clear);
    }

    /** Restarts a process that has exited by itself, if the end of its log has the given reason. */
    public synchronized void restartAfterExit(ServerProcess process, Pattern reason) {
        if (crashed().anyMatch(process.name()::equals)
                && reason.matcher(process.logEnd()).find()) {
            process.start();
        }
    }

    /** The names of the processes that have ended without a fault. */
    public synchronized Stream<String> crashed() {
        return processes.stream()
                .filter(process -> !process.isAlive() && !down.contains(process) && !full.contains(process))
                .map(ServerProcess::name)
                .toList()
                .stream();
    }

    @Override
    public void close() {
        killAll();
    }
}
