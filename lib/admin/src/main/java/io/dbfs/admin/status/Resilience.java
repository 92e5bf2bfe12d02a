package io.dbfs.admin.status;

import io.dbfs.admin.tree.EncodedView;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import io.dbfs.proto.ReplicaState;
import io.dbfs.rpc.HostPort;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The failures that a system survives at the moment.
 *
 * @param supernodeVoters the supernode processes that vote and are running
 * @param nodes the healthy nodes of the weakest cluster
 * @param nodeHosts the hosts of these nodes, or those that can store metadata if they are fewer
 * @param replicas the number of replicas in that cluster
 * @param toleratedByShards the hosts that all of its encoded chunks survive
 */
public record Resilience(
        int supernodeVoters, int nodes, int nodeHosts, int replicas, int fewestReplicas, int toleratedByShards) {
    private static final int VOTERS_MAX = 5;

    /** For a cluster in which no storage class has fewer replicas than the default. */
    public Resilience(int supernodeVoters, int nodes, int nodeHosts, int replicas) {
        this(supernodeVoters, nodes, nodeHosts, replicas, replicas, Integer.MAX_VALUE);
    }

    public static Resilience of(GetStatusReply status) {
        int voters = (int) status.getSupernodesList().stream()
                .filter(one -> one.getVotes() && one.getReplica().getState() == ReplicaState.REPLICA_RUNNING)
                .count();
        return status.getClustersList().stream()
                .filter(cluster -> !cluster.getPair().getMirror())
                .map(cluster -> of(voters, cluster))
                .min(Comparator.comparingInt(Resilience::toleratedHosts))
                .orElse(new Resilience(voters, 0, 0, 0));
    }

    private static Resilience of(int voters, ClusterStatus cluster) {
        List<String> hosts = healthyHosts(cluster, disk -> !disk.getMetadataOnly());
        List<String> metadataHosts = healthyHosts(cluster, disk -> !disk.getChunksOnly());
        int fewest = cluster.getFigures().getFewestReplicas();
        return new Resilience(
                voters,
                hosts.size(),
                Math.min(Set.copyOf(hosts).size(), Set.copyOf(metadataHosts).size()),
                cluster.getReplicas(),
                fewest == 0 ? cluster.getReplicas() : fewest,
                EncodedView.of(cluster).stream()
                        .mapToInt(EncodedView::toleratedHosts)
                        .min()
                        .orElse(Integer.MAX_VALUE));
    }

    private static List<String> healthyHosts(ClusterStatus cluster, Predicate<DiskFacts> selected) {
        return cluster.getNodesList().stream()
                .filter(node -> node.getHealth() == Health.HEALTHY && selected.test(node.getDisk()))
                .map(node -> HostPort.parse(node.getAddress()).host())
                .toList();
    }

    /** Returns how many hosts can fail at once, whichever they are, without an outage or a loss of data. */
    public int toleratedHosts() {
        int quorum = (Math.min(supernodeVoters, Math.min(nodeHosts, VOTERS_MAX)) - 1) / 2;
        return Math.max(0, Math.min(Math.min(quorum, toleratedByShards), Math.min(fewestReplicas, nodeHosts) - 1));
    }

    /** Returns a summary for the administrator. */
    public String text() {
        if (nodes < Math.max(1, Math.min(replicas, 2))) {
            return "The system cannot store files until a " + (nodes == 0 ? "" : "second ")
                    + "storage node has joined.";
        }
        int tolerated = toleratedHosts();
        if (tolerated > 0) {
            return "The system survives the loss of any " + (tolerated == 1 ? "one host." : tolerated + " hosts.");
        }
        if (toleratedByShards < 1) {
            return "Some erasure-coded data does not survive the loss of a host until it is repaired.";
        }
        if (replicas == 1) {
            return "The system keeps one replica of all data, so files are lost with their disk.";
        }
        if (fewestReplicas == 1) {
            return "The system keeps one replica of some files, so these are lost with their disk.";
        }
        return "The system does not survive the loss of a host yet.\nThat requires three voting supernode processes (now "
                + supernodeVoters + (supernodeVoters == 1 ? "; a second one votes only when there is a third" : "")
                + ")\nand three hosts with a storage node (now " + nodeHosts + ").";
    }
}
