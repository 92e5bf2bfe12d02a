package io.dbfs.cli.server;

import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.node.ClusterNode;
import io.dbfs.admin.node.NodeAdmin;
import io.dbfs.admin.node.NodeText;
import io.dbfs.cli.base.RateWindow;
import io.dbfs.cli.base.TerminalLine;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.TimeSource;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.NodeState;
import java.time.Duration;

/** Follows the drain of a node: bytes left, rate and time left. Not thread-safe. */
final class DrainProgress {
    private static final Duration WINDOW = Duration.ofSeconds(30);
    /** A drain that takes longer is considered stuck. */
    private static final Duration TIMEOUT = Duration.ofDays(30);

    private final TerminalLine line;
    private final TimeSource time;
    private final RateWindow rate;
    private long bytesBefore;

    DrainProgress(TerminalLine line, TimeSource time) {
        this.line = line;
        this.time = time;
        rate = new RateWindow(WINDOW, time.monotonicNanos());
    }

    /**
     * Waits until the node is drained.
     *
     * @throws CommandFailure if the drain is undone, the node is removed, or the cluster does not answer
     */
    void follow(NodeAdmin nodes, ClusterNode node) {
        try {
            if (!Polling.await(() -> isDone(nodes.current(node)), TIMEOUT)) {
                throw CommandFailure.failed("node " + node.name() + " is still being drained (see: dbfs node list)");
            }
        } finally {
            line.clear();
        }
    }

    /**
     * Shows the progress of the drain; returns whether it is done.
     *
     * @throws CommandFailure if the drain was cancelled
     */
    boolean isDone(ListedNode node) {
        if (node.getRecord().getState() != NodeState.LEAVING) {
            throw CommandFailure.failed("the drain of node " + node.getRecord().getName() + " was cancelled");
        }
        long left = node.getChunkBytes();
        // A new leader does not know the bytes until the node reports to it.
        if (left > 0) {
            bytesBefore = Math.max(bytesBefore, left);
            rate.add(time.monotonicNanos(), bytesBefore - left);
            line.show(Quantities.describeBytes(left) + " to copy, " + rate.describe(left));
        }
        return NodeText.isDrained(node);
    }
}
