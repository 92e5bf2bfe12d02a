package io.dbfs.admin.tree;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.DiskTopology;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.NodeState;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What a shape achieves in a cluster. */
public record ErasureForecast(ClusterStatus cluster, ErasureShape shape, DiskTopology topology) {
    /** Fails if the cluster cannot place the shape safely, and names the shapes that it can. */
    static ErasureForecast of(ClusterStatus cluster, ErasureShape shape, List<ListedNode> nodes) {
        DiskTopology topology = topology(nodes);
        if (!topology.fits(shape)) {
            throw CommandFailure.failed("cluster " + cluster.getName() + " cannot place " + shape
                    + " safely, which needs " + shape.shards() + " disks in service with at most " + shape.parity()
                    + (topology.hasZones() ? " in each zone; " : " on each host; ")
                    + remedy(topology));
        }
        return new ErasureForecast(cluster, shape, topology);
    }

    private static String remedy(DiskTopology topology) {
        if (topology.disks().stream().distinct().count() == 1) {
            return "no shape fits on a single host, so add hosts";
        }
        String possible =
                topology.widestShapes().stream().map(ErasureShape::toString).collect(Collectors.joining(", "));
        return possible.isEmpty()
                ? "no shape fits, so add hosts or disks"
                : "add hosts or disks, or use one of these shapes or one with fewer data shards: " + possible;
    }

    private static DiskTopology topology(List<ListedNode> nodes) {
        return new DiskTopology(nodes.stream()
                .filter(node -> node.getRecord().getState() == NodeState.ACTIVE
                        && !node.getRecord().getDisk().getMetadataOnly())
                .map(node -> new DiskTopology.Disk(node.getRecord().getZone().toLowerCase(Locale.ROOT), node.getHost()))
                .toList());
    }

    /** Returns the shapes of a cluster's data that its disks in service cannot hold. */
    public static List<ErasureShape> unplaceable(ClusterStatus cluster, Supplier<List<ListedNode>> nodes) {
        return cluster.getFigures().getEncodedList().stream()
                .map(group -> new ErasureShape(
                        group.getState().getDataShards(), group.getState().getParityShards()))
                .distinct()
                .filter(shape -> !topology(nodes.get()).fits(shape))
                .toList();
    }

    private int orDefault(int replicas) {
        return replicas == 0 ? cluster.getReplicas() : replicas;
    }

    /** Whether the shape survives fewer hosts than this number of replicas, where 0 stands for the cluster's default. */
    public boolean isWeakerThan(int replicas) {
        return topology.toleratedHosts(shape) < orDefault(replicas) - 1;
    }

    public String survival() {
        return "in cluster " + cluster.getName() + ", " + shape + " survives the loss of "
                + EncodedView.failures(shape.parity(), topology.toleratedHosts(shape))
                + (topology.hasZones() ? ", or of any zone" : "");
    }

    /** Compares the shape with replicas. {@code bytes} is the size of the existing data, or 0 if it is unknown. */
    public String savings(int replicas, long bytes) {
        int before = orDefault(replicas);
        double saved = before - shape.overhead();
        return String.format(
                        Locale.ROOT,
                        "it stores %.2f times the data, which %s %.0f %% compared with %s",
                        shape.overhead(),
                        saved < 0 ? "adds" : "saves",
                        100 * Math.abs(saved) / before,
                        before == 1 ? "one replica" : before + " replicas")
                + (bytes == 0
                        ? ""
                        : " (up to " + Quantities.describeBytes((long) (bytes * Math.abs(saved)))
                                + " for the existing files)");
    }
}
