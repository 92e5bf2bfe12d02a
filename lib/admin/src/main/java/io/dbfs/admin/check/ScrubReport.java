package io.dbfs.admin.check;

import io.dbfs.proto.GetScrubReply;
import io.dbfs.proto.ScrubPass;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The scrub progress of each node in a cluster. The component names are JSON field names: they may be added, but not
 * changed or removed.
 */
public record ScrubReport(String cluster, List<Node> nodes) {
    private static final int PERCENT = 100;

    /**
     * A node.
     *
     * @param answers whether it has responded
     * @param current the pass that is running; null if none is
     * @param last the last complete pass; null before the first
     * @param waitingForRepair damaged copies that still have to be replaced
     */
    public record Node(
            String name,
            boolean answers,
            @Nullable Pass current,
            @Nullable Pass last,
            long waitingForRepair) {
        static Node of(NodeScrub scrub) {
            String name = scrub.node().getRecord().getName();
            return scrub.reply()
                    .map(reply ->
                            new Node(name, /* answers= */ true, current(reply), last(reply), reply.getWaitingCount()))
                    .orElseGet(() -> new Node(name, /* answers= */ false, null, null, 0));
        }

        private static @Nullable Pass current(GetScrubReply reply) {
            if (!reply.hasCurrent()) {
                return null;
            }
            long all = Math.max(1, reply.getChunkBytes());
            // Chunks may have been deleted since they were read.
            long percent = Math.min(PERCENT - 1, reply.getCurrent().getBytes() * PERCENT / all);
            return Pass.of(reply.getCurrent(), percent);
        }

        private static @Nullable Pass last(GetScrubReply reply) {
            return reply.hasLast() ? Pass.of(reply.getLast(), PERCENT) : null;
        }
    }

    /**
     * One reading of all chunks of a node.
     *
     * @param ended null while it is running
     * @param damaged copies found damaged since it began
     * @param repaired damaged copies replaced since it began
     * @param missing copies that were not there
     */
    public record Pass(
            long percent,
            String began,
            @Nullable String ended,
            long copies,
            long bytes,
            long damaged,
            long repaired,
            long missing) {
        static Pass of(ScrubPass pass, long percent) {
            return new Pass(
                    percent,
                    time(pass.getBeganMillis()),
                    pass.getEndedMillis() == 0 ? null : time(pass.getEndedMillis()),
                    pass.getCopies(),
                    pass.getBytes(),
                    pass.getDamaged(),
                    pass.getRepaired(),
                    pass.getMissing());
        }
    }

    static ScrubReport of(String cluster, List<NodeScrub> nodes) {
        return new ScrubReport(cluster, nodes.stream().map(Node::of).toList());
    }

    /** Formats a time in UTC. */
    static String time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
