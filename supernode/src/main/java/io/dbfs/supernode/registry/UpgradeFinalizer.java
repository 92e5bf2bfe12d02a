package io.dbfs.supernode.registry;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.FinalizeUpgradeReply;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.supernode.group.MemberQuery;
import io.dbfs.supernode.group.SupernodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Raises the system's feature level once every supernode and node knows the new one. The clusters follow: the reply to each node's
 * report says which level its cluster is to have. Thread-safe.
 */
public final class UpgradeFinalizer {
    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final Supplier<List<String>> otherSupernodes;
    private final MemberQuery members;

    /** @param otherSupernodes returns the API addresses of the group's other processes */
    public UpgradeFinalizer(
            SupernodeState state,
            ClusterRegistry registry,
            Supplier<List<String>> otherSupernodes,
            MemberQuery members) {
        this.state = state;
        this.registry = registry;
        this.otherSupernodes = otherSupernodes;
        this.members = members;
    }

    /**
     * The level that a cluster is to have: the system's, or what all of its nodes know if that is less. Unreachable nodes do not
     * count: finalizing has checked those of existing clusters, and a new cluster must not lack the features of its system.
     */
    public int levelFor(ClusterId cluster) {
        return Math.min(state.featureLevel(), registry.knownLevel(cluster));
    }

    /** Raises the level to the newest one. Fails with EBUSY while a process does not know it or cannot be asked. */
    public CompletableFuture<FinalizeUpgradeReply> run() {
        if (!state.leads()) {
            return CompletableFuture.failedFuture(state.notLeader());
        }
        List<String> earlier = new ArrayList<>(earlierNodes());
        CompletableFuture<Void> asked = CompletableFuture.completedFuture(null);
        for (String address : otherSupernodes.get()) {
            asked = asked.thenCombine(blocker(address), (nothing, blocker) -> {
                earlier.addAll(blocker);
                return null;
            });
        }
        return asked.thenCompose(nothing -> raise(earlier));
    }

    private CompletableFuture<FinalizeUpgradeReply> raise(List<String> earlier) {
        if (!earlier.isEmpty()) {
            return CompletableFuture.failedFuture(new FsException(
                    Errno.EBUSY,
                    "not all processes support feature level " + FeatureLevel.NEWEST + ": " + String.join(", ", earlier)
                            + " (upgrade or remove them first)"));
        }
        return state.raiseFeatureLevel(FeatureLevel.NEWEST)
                .thenApply(level ->
                        FinalizeUpgradeReply.newBuilder().setFeatureLevel(level).build());
    }

    private CompletableFuture<List<String>> blocker(String supernode) {
        return members.ask(supernode).handle((status, failure) -> {
            if (failure != null) {
                return List.of("supernode " + supernode + " does not answer");
            }
            return status.getKnownLevel() < FeatureLevel.NEWEST
                    ? List.of("supernode " + supernode + " runs an earlier release")
                    : List.of();
        });
    }

    private List<String> earlierNodes() {
        List<String> earlier = new ArrayList<>();
        for (RegisteredCluster cluster : state.readHere(names -> names.clusters())) {
            ClusterStatus status = registry.status(new ClusterId(cluster.getId()), cluster.getName());
            if (status.getLeader().isEmpty()) {
                earlier.add("cluster " + cluster.getName() + " has no leader");
            }
            for (NodeStatus node : status.getNodesList()) {
                if (node.getKnownLevel() < FeatureLevel.NEWEST) {
                    earlier.add("node " + node.getName() + " of cluster " + cluster.getName()
                            + (node.getVersion().isEmpty() ? " has not reported" : " runs " + node.getVersion()));
                }
            }
        }
        return earlier;
    }
}
