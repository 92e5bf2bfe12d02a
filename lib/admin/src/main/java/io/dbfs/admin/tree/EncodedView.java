package io.dbfs.admin.tree;

import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.EncodedChunks;
import io.dbfs.proto.EncodedState;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The encoded chunks of a cluster that have one shape and are equally safe. The component names are JSON field names: they may be added,
 * but not changed or removed.
 *
 * @param toleratedDisks the further disk failures that they survive at least, or -1 if the responding disks may not suffice to read them
 */
public record EncodedView(
        String shape, long chunks, long bytes, long storedBytes, int toleratedDisks, int toleratedHosts) {
    /** Returns the most vulnerable chunks first. */
    public static List<EncodedView> of(ClusterStatus cluster) {
        List<NodeStatus> unresponsive = unresponsive(cluster);
        return cluster.getFigures().getEncodedList().stream()
                .map(group -> group.toBuilder()
                        .setState(without(unresponsive, group.getState()))
                        .build())
                .collect(Collectors.toMap(EncodedChunks::getState, EncodedView::ofGroup, EncodedView::plus))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(EncodedView::toleratedDisks)
                        .thenComparingInt(EncodedView::toleratedHosts)
                        .thenComparing(EncodedView::shape))
                .toList();
    }

    /** Returns the nodes that do not respond, but whose shards the cluster counts until it declares them dead. */
    public static List<NodeStatus> unresponsive(ClusterStatus cluster) {
        return cluster.getNodesList().stream()
                .filter(node -> node.getHealth() == Health.SUSPECT
                        && !node.getDrains()
                        && !node.getDisk().getMetadataOnly())
                .toList();
    }

    /**
     * Returns what a chunk survives at least after these nodes have failed. They count either as disks or as whole hosts, whichever
     * leaves more: each further host that must fail has a disk with a shard.
     */
    private static EncodedState without(List<NodeStatus> failed, EncodedState state) {
        int hosts = (int) failed.stream().map(NodeStatus::getHost).distinct().count();
        int fatalDisks = Math.max(0, Math.max(state.getFatalDisks() - failed.size(), state.getFatalHosts() - hosts));
        return state.toBuilder()
                .clearTargetReplicas()
                .setFatalDisks(fatalDisks)
                .setFatalHosts(Math.max(Math.min(fatalDisks, 1), state.getFatalHosts() - hosts))
                .build();
    }

    private static EncodedView ofGroup(EncodedChunks group) {
        EncodedState state = group.getState();
        return new EncodedView(
                state.getDataShards() + "+" + state.getParityShards(),
                group.getChunks(),
                group.getBytes(),
                group.getStoredBytes(),
                state.getFatalDisks() - 1,
                state.getFatalHosts() - 1);
    }

    private EncodedView plus(EncodedView other) {
        return new EncodedView(
                shape,
                chunks + other.chunks,
                bytes + other.bytes,
                storedBytes + other.storedBytes,
                toleratedDisks,
                toleratedHosts);
    }

    public String describe() {
        return "Encoded as " + shape + ": " + chunks + (chunks == 1 ? " chunk, " : " chunks, ")
                + Quantities.describeBytes(bytes) + " stored in " + Quantities.describeBytes(storedBytes) + "; "
                + survival(toleratedDisks, toleratedHosts);
    }

    /** Describes how many further failures encoded data survives. */
    public static String survival(int disks, int hosts) {
        if (disks < 0) {
            return "too few shards are intact and in service";
        }
        return disks == 0 ? "survives no further failure" : "survives the loss of " + failures(disks, hosts);
    }

    static String failures(int disks, int hosts) {
        return any(disks, "disk") + (hosts == 0 ? ", but may not survive that of a host" : " or " + any(hosts, "host"));
    }

    private static String any(int count, String noun) {
        return count == 1 ? "any one " + noun : "any " + count + " " + noun + "s";
    }
}
