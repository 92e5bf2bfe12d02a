package io.dbfs.common;

import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.DiskFault;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the disks that are out of service in a status. The other disks of their processes report them. */
public final class DiskFaults {
    private DiskFaults() {}

    /** Returns a line with the path, the device, the host and the cause for each such disk, by node name. */
    public static Map<String, String> of(ClusterStatus cluster) {
        Map<String, String> lines = new TreeMap<>();
        for (NodeStatus node : cluster.getNodesList()) {
            if (node.getHealth() == Health.HEALTHY) {
                node.getFaultsList()
                        .forEach(fault -> lines.put(
                                Quoting.line(fault.getNode()),
                                Quoting.line(fault.getDisk().getPath() + device(cluster, fault) + " on "
                                        + node.getHost() + ": " + fault.getCause())));
            }
        }
        return lines;
    }

    /** Returns the path, the device and the host of a node's disk. Nodes of release 0.3 do not report them. */
    public static Optional<String> location(NodeStatus node) {
        DiskFacts disk = node.getDisk();
        String device = disk.getDevice().isEmpty() ? "" : " (" + disk.getDevice() + ")";
        return disk.getPath().isEmpty()
                ? Optional.empty()
                : Optional.of(Quoting.line(disk.getPath() + device + " on " + node.getHost()));
    }

    /** A disk that was never opened by its present process has the device that the cluster has recorded. */
    private static String device(ClusterStatus cluster, DiskFault fault) {
        return Stream.concat(
                        Stream.of(fault.getDisk()),
                        cluster.getNodesList().stream()
                                .filter(node -> node.getName().equals(fault.getNode()))
                                .map(NodeStatus::getDisk))
                .map(DiskFacts::getDevice)
                .filter(device -> !device.isEmpty())
                .findFirst()
                .map(device -> " (" + device + ")")
                .orElse("");
    }
}
