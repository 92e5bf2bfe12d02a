package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.DomainCount;
import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Keeps the number of zones and hosts to spread replicas over up to date in the state, and re-evaluates chunks after some were added or
 * removed, which changes whether they are misplaced. Used only by the background thread.
 */
public final class SpreadUpdater {
    /** Chunks scanned in a tick; only those with an outdated record are sent in a command. */
    private static final int SCAN_PER_TICK = 5000;

    private static final int BATCH = 1000;

    private final ContentsGroup group;
    private final NodeMonitor nodes;
    private final Consumer<ContentsCommand> proposals;
    /** Zone and host of each active node that the current pass applies to. */
    private Map<Integer, FailureDomain> passDomains = Map.of();

    private boolean done;
    private long after;
    private boolean stale;

    public SpreadUpdater(ContentsGroup group, NodeMonitor nodes, Consumer<ContentsCommand> proposals) {
        this.group = group;
        this.nodes = nodes;
        this.proposals = proposals;
    }

    /** Starts over after a change of leadership, because the last leader may not have finished. */
    public void begin() {
        restart();
    }

    public void tick() {
        Map<Integer, FailureDomain> domains = domains();
        if (domains.isEmpty()) {
            return;
        }
        DomainCount spread = DomainCount.of(domains.values());
        int zones = spread.zones() > 1 ? spread.zones() : 0;
        ContentsRecord cluster = group.readNow(ContentsView::cluster);
        if (cluster.getSpreadHosts() != spread.hosts() || cluster.getSpreadZones() != zones) {
            proposals.accept(LeaderCommands.spread(spread.hosts(), zones));
            restart();
            return;
        }
        if (!domains.equals(passDomains)) {
            passDomains = domains;
            restart();
        }
        // A change of the number of replicas drops surplus ones itself, when that is safe.
        if (!done && !cluster.hasReview()) {
            refresh();
        }
    }

    private void refresh() {
        List<ChunkId> batch = new ArrayList<>();
        int[] seen = new int[1];
        group.readNow(view -> {
            view.chunks(after, (chunk, wrong) -> {
                if (wrong) {
                    batch.add(chunk);
                }
                after = chunk.value();
                return ++seen[0] < SCAN_PER_TICK && batch.size() < BATCH;
            });
            return seen[0];
        });
        stale |= !batch.isEmpty();
        if (!batch.isEmpty()) {
            proposals.accept(LeaderCommands.refresh(batch, nodes.shortOfSpace()));
        }
        if (seen[0] < SCAN_PER_TICK && batch.size() < BATCH) {
            // Repeat a pass that found something, in case a command was lost.
            done = !stale;
            after = 0;
            stale = false;
        }
    }

    private void restart() {
        done = false;
        after = 0;
        stale = false;
    }

    private Map<Integer, FailureDomain> domains() {
        Map<Integer, FailureDomain> domains = new TreeMap<>();
        for (NodeRecord node : nodes.records()) {
            if (node.getState() == NodeState.ACTIVE && !node.getDisk().getMetadataOnly()) {
                domains.put(node.getNodeId(), FailureDomain.of(node));
            }
        }
        return domains;
    }
}
