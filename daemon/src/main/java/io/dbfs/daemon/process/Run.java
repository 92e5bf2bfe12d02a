package io.dbfs.daemon.process;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A running daemon that serves a mount.
 *
 * @param kind {@code up} or {@code mount}
 * @param started start time of the process, since its pid may have been reused
 * @param supernodes "host:port" of each
 * @param log path of its log, empty for the console
 * @param keeper empty if nothing replaces the daemon when it dies
 */
public record Run(
        String kind,
        long pid,
        Instant started,
        Path mountPoint,
        List<String> supernodes,
        String data,
        String log,
        Optional<KeeperAddress> keeper) {
    public static final String UP = "up";
    public static final String MOUNT = "mount";

    public Run {
        supernodes = List.copyOf(supernodes);
    }

    /** The keeper of a daemon, and the name of its socket. */
    public record KeeperAddress(RunningProcess process, String socket) {}

    /** The record of this process. */
    public static Run ofThisProcess(String kind, Path mountPoint, List<String> supernodes, String data, String log) {
        RunningProcess self = RunningProcess.of(ProcessHandle.current());
        return new Run(kind, self.pid(), self.started(), mountPoint, supernodes, data, log, Optional.empty());
    }

    Run withSupernodes(List<String> others) {
        return new Run(kind, pid, started, mountPoint, others, data, log, keeper);
    }

    public Run withKeeper(Optional<KeeperAddress> address) {
        return new Run(kind, pid, started, mountPoint, supernodes, data, log, address);
    }

    /** The process that stands for the mount, if one is still running: the keeper, or else the daemon. */
    public Optional<ProcessHandle> process() {
        return keeper.flatMap(address -> address.process().handle()).or(new RunningProcess(pid, started)::handle);
    }
}
