package io.dbfs.cluster.member;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.MaintenanceLimits;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.NodeRecord;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * Manages maintenance windows, in which a node is expected to be unreachable. The end of a window is replicated as a
 * wall clock time, so that the next leader knows it. Thread-safe.
 */
public final class Maintenance {
    private final NodeMonitor nodes;
    private final InstantSource clock;
    private final Consumer<ContentsCommand> proposals;

    public Maintenance(NodeMonitor nodes, InstantSource clock, Consumer<ContentsCommand> proposals) {
        this.nodes = nodes;
        this.clock = clock;
        this.proposals = proposals;
    }

    /**
     * The command that begins a node's maintenance now, or ends it.
     *
     * @param millis how long it lasts; 0: ends it
     * @throws FsException EINVAL if it is too long
     */
    public ContentsCommand command(int node, long millis) {
        long millisMax = MaintenanceLimits.WINDOW_MAX.toMillis();
        if (millis < 0 || millis > millisMax) {
            throw new FsException(
                    Errno.EINVAL,
                    "maintenance: " + millis + " ms (expected: 0 to " + millisMax + ", which is "
                            + MaintenanceLimits.WINDOW_DAYS_MAX + " days)");
        }
        return LeaderCommands.maintenance(node, millis == 0 ? 0 : clock.millis() + millis);
    }

    /** How long a node's maintenance still lasts, in milliseconds; 0: it is in none. */
    public long leftMillis(NodeRecord node) {
        return Math.max(0, node.getMaintenanceUntilMillis() - clock.millis());
    }

    /** Clears expired maintenance windows. */
    public void tick() {
        for (NodeRecord node : nodes.records()) {
            if (node.getMaintenanceUntilMillis() != 0 && leftMillis(node) == 0) {
                proposals.accept(LeaderCommands.maintenance(node.getNodeId(), 0));
            }
        }
    }
}
