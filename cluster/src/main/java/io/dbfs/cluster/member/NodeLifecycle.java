package io.dbfs.cluster.member;

import io.dbfs.common.ChunkId;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.Health;
import io.dbfs.proto.InternalOutcome;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the node table by the nodes' health: declares nodes dead, re-admits those that returned, and removes leaving ones when
 * they are empty. Used only by the background thread.
 */
public final class NodeLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);
    /** Chunks re-evaluated by one command. */
    private static final int BATCH = 1000;

    private static final int BATCHES_PER_TICK = 5;

    private final ContentsGroup group;
    private final NodeMonitor nodes;
    private final ReturnedNodes returned;
    /** Progress of re-evaluating the chunks of each node, with the node state it applies to. */
    private final Map<Integer, Pass> passes = new HashMap<>();
    /** Set when a command failed: all passes are repeated. */
    private volatile boolean failed;

    private CompletableFuture<@Nullable Void> removal = CompletableFuture.completedFuture(null);

    /** Nodes whose repair is held back. */
    private Set<Integer> held = Set.of();

    public NodeLifecycle(ContentsGroup group, NodeMonitor nodes, ReturnedNodes returned) {
        this.group = group;
        this.nodes = nodes;
        this.returned = returned;
    }

    /** Starts over after a change of leadership, because the last leader may not have finished. */
    public void begin() {
        passes.clear();
        returned.clear();
        held = Set.of();
    }

    public void tick() {
        if (failed) {
            failed = false;
            passes.replaceAll((node, pass) -> new Pass(pass.state, /* done= */ false));
        }
        RepairBrake.Verdict verdict = RepairBrake.judge(nodes.silences());
        logHeld(verdict.held());
        List<ContentsCommand> changes = new ArrayList<>();
        for (NodeRecord node : nodes.records()) {
            stateOf(node, verdict).ifPresent(state -> changes.add(change(node, state)));
        }
        group.propose(changes)
                .forEach(outcome -> repeatAfterFailure(ContentsCommand.CommandCase.SET_NODE_STATE, outcome));
        nodes.records().forEach(this::refresh);
        passes.keySet().removeIf(id -> nodes.record(id).isEmpty());
    }

    /** The state a node should change to; empty if it is up to date. */
    private Optional<NodeState> stateOf(NodeRecord node, RepairBrake.Verdict verdict) {
        int id = node.getNodeId();
        if (node.getState() == NodeState.ACTIVE && verdict.dead().contains(id)) {
            returned.remove(id);
            return Optional.of(NodeState.GONE);
        }
        if (node.getState() == NodeState.GONE && nodes.health(id) == Health.HEALTHY && returned.contains(id)) {
            return Optional.of(NodeState.ACTIVE);
        }
        return Optional.empty();
    }

    /** Logs when repair is first held back, and when it resumes. */
    private void logHeld(Set<Integer> now) {
        if (held.isEmpty() && !now.isEmpty()) {
            LOG.warn(
                    "{} of {} nodes are unreachable at once ({}): this may be a network failure, so their chunks are re-replicated"
                            + " only after `restart_timeout`. Until then chunks may be under-replicated",
                    now.size(),
                    nodes.records().size(),
                    now.stream().map(this::name).sorted().collect(Collectors.joining(", ")));
        } else if (!held.isEmpty() && now.isEmpty()) {
            LOG.info("repair is no longer delayed");
        }
        held = now;
    }

    private String name(int node) {
        return nodes.record(node).map(NodeRecord::getName).orElse(Integer.toString(node));
    }

    private ContentsCommand change(NodeRecord node, NodeState state) {
        if (state == NodeState.GONE) {
            LOG.warn("node {} at {} is declared dead; its chunks are re-replicated", node.getName(), node.getAddress());
        } else {
            LOG.info("node {} at {} is back; its replicas count again", node.getName(), node.getAddress());
        }
        return LeaderCommands.automatic(
                LeaderCommands.setState(node.getNodeId(), state), group.group().featureLevel());
    }

    /** Re-evaluates the chunks of a node after its state changed, a part in each tick. */
    private void refresh(NodeRecord node) {
        Pass pass = passes.get(node.getNodeId());
        if (pass == null || pass.state != node.getState()) {
            // An active node's chunks are up to date unless its state has changed.
            pass = new Pass(node.getState(), pass == null && node.getState() == NodeState.ACTIVE);
            passes.put(node.getNodeId(), pass);
        }
        for (int i = 0; i < BATCHES_PER_TICK && !pass.done; i++) {
            List<ChunkId> batch = nextBatch(node.getNodeId(), pass);
            if (!batch.isEmpty()) {
                propose(LeaderCommands.refresh(batch, nodes.shortOfSpace()));
            }
        }
        if (pass.done && node.getState() == NodeState.LEAVING && !node.getDrained()) {
            if (node.getForced() || !group.readNow(view -> view.holdsChunks(node.getNodeId()))) {
                remove(node);
            }
        }
    }

    private List<ChunkId> nextBatch(int node, Pass pass) {
        List<ChunkId> batch = new ArrayList<>();
        group.readNow(view -> {
            view.chunksOn(node, pass.after, chunk -> {
                batch.add(chunk);
                return batch.size() < BATCH;
            });
            return batch;
        });
        pass.done = batch.size() < BATCH;
        pass.after = batch.isEmpty() ? pass.after : batch.get(batch.size() - 1).value();
        return batch;
    }

    /** Removes the node from the Raft group first, because its Raft address is only in its record. */
    private void remove(NodeRecord node) {
        boolean member = group.group().members().stream()
                .anyMatch(known -> known.raftAddress().equals(node.getRaftAddress()));
        if (!member) {
            LOG.info("node {} has left", node.getName());
            propose(LeaderCommands.remove(node.getNodeId()));
        } else if (removal.isDone()) {
            removal = group.group().removeMember(node.getRaftAddress()).exceptionally(failure -> {
                LOG.warn("removing node {} failed and will be retried: {}", node.getName(), failure.toString());
                return null;
            });
        }
    }

    private void propose(ContentsCommand command) {
        repeatAfterFailure(command.getCommandCase(), group.propose(command));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The stage handles every outcome.
    private void repeatAfterFailure(ContentsCommand.CommandCase command, CompletableFuture<InternalOutcome> result) {
        result.whenComplete((outcome, failure) -> {
            if (failure != null) {
                LOG.info("{} failed: {}", command, failure.toString());
                failed = true;
            }
        });
    }

    private static final class Pass {
        private final NodeState state;
        private boolean done;
        private long after;

        Pass(NodeState state, boolean done) {
            this.state = state;
            this.done = done;
        }
    }
}
